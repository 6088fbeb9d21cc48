package main

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/actor/fleet"
)

// Statement is what a customer has paid so far. Other services ask for it with SQL: see statement.sql.
type Statement struct {
	Invoices int `json:"invoices"`
	Cents    int `json:"cents"`
}

// statement is the job that draws one up.
func (s *Service) statement(ctx context.Context, customer int64) (Statement, error) {
	var isKnown bool
	err := s.db.QueryRow(ctx, "SELECT EXISTS(SELECT FROM customers WHERE id=$1)", customer).Scan(&isKnown)
	if err != nil {
		return Statement{}, err
	}
	if !isKnown {
		return Statement{}, fleet.Permanent(fmt.Errorf("there is no customer %d", customer))
	}
	invoices, err := s.Invoices(ctx, customer)
	if err != nil {
		return Statement{}, err
	}
	paid := Statement{Invoices: len(invoices)}
	for _, invoice := range invoices {
		paid.Cents += invoice.Cents
	}
	return paid, nil
}
