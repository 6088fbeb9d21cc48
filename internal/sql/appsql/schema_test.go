package appsql

import (
	"fmt"
	"strings"
	"testing"

	"github.com/ncruces/go-sqlite3"
)

const varyingSchema = `
CREATE TABLE plain(a,b DEFAULT 'now',c DEFAULT (date('2020-01-01')),"current_time");
CREATE TABLE stamped(id INTEGER PRIMARY KEY,n NUMERIC(4,2) CHECK (n IN (1,2)),"At" TEXT NOT NULL DEFAULT CURRENT_TIMESTAMP);
CREATE TABLE IF NOT EXISTS main.[tokens](a,token DEFAULT (lower(hex(randomblob(4)))));
CREATE TABLE notes(id INTEGER PRIMARY KEY,body,seen,edited);
CREATE TRIGGER edit AFTER UPDATE OF body,id ON notes BEGIN UPDATE notes SET edited=unixepoch() WHERE id=new.id; END;
CREATE TABLE sales(a,at);
CREATE TRIGGER passes AFTER INSERT ON sales BEGIN UPDATE notes SET seen=1; INSERT INTO stamped(at) VALUES(date(new.at)); INSERT INTO sales SELECT 1,2 WHERE 0; END;
CREATE TRIGGER omits DELETE ON sales BEGIN DELETE FROM plain; INSERT INTO stamped(n) VALUES(1); END;
CREATE TRIGGER late BEFORE UPDATE ON sales WHEN old.at<date('now') BEGIN SELECT RAISE(ABORT,'closed'); END;
CREATE TABLE stock(n);
CREATE TABLE shops(id INTEGER PRIMARY KEY,name);
CREATE TABLE tills(shop REFERENCES shops(id) ON DELETE CASCADE ON UPDATE SET NULL);
CREATE TRIGGER gone AFTER DELETE ON tills BEGIN INSERT INTO plain(a) VALUES(random()); END;
CREATE TRIGGER restocks AFTER INSERT ON stock BEGIN INSERT INTO shops(name) VALUES(1); END;
CREATE TABLE brands(name UNIQUE ON CONFLICT REPLACE);
CREATE TABLE teams(name NOT NULL ON CONFLICT REPLACE,a,b,CONSTRAINT k PRIMARY KEY(a DESC,b));
CREATE TABLE owners(id INTEGER PRIMARY KEY,name);
CREATE TABLE pets(owner REFERENCES owners ON UPDATE CASCADE,brand REFERENCES brands(name) ON DELETE SET NULL,a,b,
	FOREIGN KEY(a,b) REFERENCES teams ON UPDATE CASCADE ON DELETE SET NULL);
CREATE TRIGGER touch AFTER UPDATE ON pets BEGIN INSERT INTO plain(a) VALUES(CURRENT_TIMESTAMP); END;
CREATE TABLE authors(id INTEGER PRIMARY KEY);
CREATE TABLE editors(id INTEGER PRIMARY KEY);
CREATE TABLE books(title,author REFERENCES authors ON DELETE SET NULL,editor,FOREIGN KEY(editor) REFERENCES editors ON DELETE SET NULL);
CREATE TRIGGER retitle AFTER UPDATE OF title,editor ON books BEGIN INSERT INTO plain(a) VALUES(random()); END;
CREATE TRIGGER leaves AFTER DELETE ON notes BEGIN INSERT INTO plain(a) VALUES(random()); END;
CREATE TABLE offers(day CHECK (day IS date(day)),expires CHECK (expires>CURRENT_TIMESTAMP));
CREATE TABLE draws(n,CONSTRAINT lucky CHECK (n<>random()));
CREATE VIEW today AS SELECT date() AS day;
CREATE VIEW days AS SELECT * FROM plain,today;`

// refusals has what the error must name, or nothing for a text that passes.
var refusals = map[string]string{
	"INSERT INTO plain(a) VALUES(CURRENT_TIMESTAMP)":                "",
	"INSERT INTO stamped(n) VALUES(1)":                              "stamped.at",
	"insert or ignore into main.`STAMPED` AS s(n) select 1":         "stamped.at",
	"WITH x AS (SELECT 1) REPLACE INTO stamped(id) SELECT * FROM x": "stamped.at",
	"INSERT INTO tokens DEFAULT VALUES":                             "tokens.token",
	"DELETE FROM plain; INSERT INTO tokens(a) VALUES(1)":            "tokens.token",
	"INSERT INTO stamped(n,[at]) VALUES(1,CURRENT_TIMESTAMP)":       "",
	"INSERT INTO stamped VALUES(7,1,'x')":                           "",
	"UPDATE stamped SET n=2":                                        "",

	"UPDATE notes SET seen=body":                                         "",
	"UPDATE OR IGNORE notes SET seen=1,body=2":                           "trigger edit",
	"UPDATE notes SET (seen,body)=(1,2)":                                 "trigger edit",
	"INSERT INTO notes(body) VALUES(1) ON CONFLICT DO UPDATE SET seen=1": "",
	"INSERT INTO notes(body) VALUES(1) ON CONFLICT DO UPDATE SET body=1": "trigger edit",
	"INSERT INTO sales VALUES(1,'2020-01-01')":                           "",
	"DELETE FROM sales":                                                  "trigger omits, the default of stamped.at",
	"UPDATE sales SET a=1":                                               "trigger late",
	"DELETE FROM shops":                                                  "trigger gone",
	"UPDATE shops SET id=id+1":                                           "",

	"INSERT INTO offers VALUES(NULL,'9999')": "CHECK of offers",
	"UPDATE draws SET n=1":                   "CHECK of draws",
	"DELETE FROM offers":                     "",
	"ALTER TABLE offers DROP expires; INSERT INTO offers VALUES(NULL)": "",
	"ALTER TABLE plain ADD d DEFAULT '2030' CHECK (d>CURRENT_DATE)":    "CHECK of plain",

	"INSERT INTO shops VALUES(1,replace('a','b','c'))":   "",
	"REPLACE INTO shops VALUES(1,2)":                     "trigger gone",
	"INSERT OR REPLACE INTO shops VALUES(1,2)":           "trigger gone",
	"UPDATE OR REPLACE shops SET id=1":                   "trigger gone",
	"INSERT INTO brands VALUES(1)":                       "trigger touch",
	"INSERT INTO teams VALUES(1,2,3)":                    "",
	"INSERT INTO stock VALUES(1)":                        "",
	"REPLACE INTO stock VALUES(1)":                       "trigger gone",
	"DROP TABLE shops":                                   "trigger gone",
	"DROP TABLE IF EXISTS main.shops":                    "trigger gone",
	"DROP TABLE tills; DROP TABLE shops":                 "",
	"REPLACE INTO notes(id) VALUES(1); DROP TABLE notes": "",

	"UPDATE owners SET name=1":                                  "",
	"UPDATE owners SET id=1":                                    "drop the trigger",
	"UPDATE owners SET rowid=1":                                 "trigger touch",
	"UPDATE teams SET name=1":                                   "",
	"UPDATE teams SET b=1":                                      "trigger touch",
	"DELETE FROM authors":                                       "",
	"DELETE FROM editors":                                       "trigger retitle",
	"ALTER TABLE owners RENAME id TO n; UPDATE owners SET n=1":  "trigger touch",
	"ALTER TABLE books RENAME editor TO e; DELETE FROM editors": "trigger retitle",
	"ALTER TABLE books RENAME title TO t; UPDATE books SET t=1": "trigger retitle",
	"ALTER TABLE books RENAME TO works; DELETE FROM editors":    "trigger retitle",

	"INSERT INTO plain(a) SELECT day FROM days":                      "view today",
	"DELETE FROM plain WHERE a IN today":                             "view today",
	"UPDATE plain SET a=1 FROM notes JOIN today ON 1":                "view today",
	"CREATE TABLE copy AS SELECT * FROM today":                       "view today",
	"INSERT INTO plain(a,b) SELECT 1,today FROM (SELECT 1 AS today)": "",

	"DROP TRIGGER IF EXISTS late; UPDATE sales SET a=1":                                 "",
	"DROP TABLE sales; CREATE TABLE sales(a); DELETE FROM sales":                        "",
	"CREATE TABLE IF NOT EXISTS tokens(a); INSERT INTO tokens(a) VALUES(1)":             "tokens.token",
	"CREATE TABLE t(a,b DEFAULT (random())); INSERT INTO t(a) VALUES(1)":                "t.b",
	"ALTER TABLE plain ADD d DEFAULT CURRENT_DATE; INSERT INTO plain(a) VALUES(1)":      "plain.d",
	"ALTER TABLE tokens DROP COLUMN token; INSERT INTO tokens(a) VALUES(1)":             "",
	"ALTER TABLE tokens RENAME token TO code; INSERT INTO tokens(code) VALUES(1)":       "",
	"ALTER TABLE tokens RENAME TO codes; INSERT INTO codes(a) VALUES(1)":                "codes.token",
	"CREATE TRIGGER t AFTER INSERT ON plain BEGIN INSERT INTO tokens(a) VALUES(1); END": "",
}

func TestAWriteThatReachesTheClockOrChanceIsRefused(t *testing.T) {
	schema, err := Schema{}.Run(varyingSchema)
	if err != nil {
		t.Fatal(err)
	}
	db, err := sqlite3.Open(":memory:")
	if err == nil {
		defer db.Close()
		err = db.Exec(varyingSchema)
	}
	if err != nil {
		t.Fatal(err)
	}
	for sql, want := range refusals {
		if err := db.Exec("BEGIN;" + sql + ";ROLLBACK"); err != nil {
			t.Fatalf("SQLite refuses %s: %v", sql, err)
		}
		if _, err := schema.Run(sql); (err == nil) != (want == "") || !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: %v, want %q", sql, err, want)
		}
	}
}

// No text makes Run panic, or changes the schema that it starts from.
func FuzzSchema(f *testing.F) {
	schema, _ := Schema{}.Run(varyingSchema)
	before := fmt.Sprint(schema)
	for sql := range refusals {
		f.Add(sql)
	}
	for _, line := range strings.Split(varyingSchema, "\n") {
		f.Add(line)
	}
	f.Fuzz(func(t *testing.T, sql string) {
		for _, text := range []string{sql, sql[:len(sql)/2]} {
			if _, _ = schema.Run(text); fmt.Sprint(schema) != before {
				t.Fatalf("%q has changed the schema", text)
			}
		}
	})
}
