// Writes numbered rows by pgx; see driverlib/clients.py.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/jackc/pgconn"
	"github.com/jackc/pgx/v4"
)

func code(err error) string {
	var said *pgconn.PgError
	if errors.As(err, &said) {
		return said.Code
	}
	return "connection"
}

func main() {
	var session *pgx.Conn
	var err error
	around := func(statement string) {
		if err == nil && os.Getenv("IN_TRANSACTIONS") != "" {
			_, err = session.Exec(context.Background(), statement)
		}
	}
	for number := 1; ; number++ {
		if session == nil {
			session, err = pgx.Connect(context.Background(), os.Args[2])
		}
		if err == nil && os.Getenv("LISTENS") != "" {
			if _, err = session.Exec(context.Background(), "listen news"); err == nil {
				fmt.Println("ok 0")
				_, err = session.WaitForNotification(context.Background())
			}
		}
		around("begin")
		if err == nil {
			_, err = session.Exec(context.Background(), "insert into written values ($1, $2) returning ballast(client)", os.Args[1], number)
		}
		around("select pg_sleep(0.05)")
		around("commit")
		if err == nil {
			fmt.Println("ok", number)
		} else {
			fmt.Println("no", code(err))
			if session != nil {
				session.Close(context.Background())
			}
			session, err = nil, nil
		}
		time.Sleep(100 * time.Millisecond)
	}
}
