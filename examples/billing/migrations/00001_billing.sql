-- +goose Up
-- The service's own tables.

CREATE TABLE IF NOT EXISTS customers (
	id    bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
	email text NOT NULL UNIQUE
);

CREATE TABLE IF NOT EXISTS subscriptions (
	customer_id bigint PRIMARY KEY REFERENCES customers,
	cents       integer NOT NULL CHECK (cents > 0),
	started_on  date NOT NULL,
	status      text NOT NULL DEFAULT 'active' CHECK (status IN ('active', 'cancelled', 'unpaid'))
);

CREATE TABLE IF NOT EXISTS invoices (
	customer_id bigint NOT NULL REFERENCES customers,
	period      date NOT NULL, -- the first day of the month that was paid for
	cents       integer NOT NULL,
	payment     text NOT NULL, -- its id at the provider
	paid_at     timestamptz NOT NULL,
	PRIMARY KEY (customer_id, period)
);

-- +goose Down
DROP TABLE invoices, subscriptions, customers;
