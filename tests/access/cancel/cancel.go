// Cancels a query by pgx; see ../test_cancel.py.
package main

import (
	"context"
	"errors"
	"fmt"

	"github.com/jackc/pgconn"
	"github.com/jackc/pgx/v4"
)

func main() {
	always := context.Background()
	session, err := pgx.Connect(always, "")
	if err != nil {
		panic(err)
	}
	// An exit before the cancel is answered would close its connection early, which crashes PgBouncer 1.18.
	answered := make(chan struct{})
	defer func() { <-answered }()
	go func() {
		defer close(answered)
		fmt.Scanln()
		session.PgConn().CancelRequest(always)
	}()
	_, err = session.Exec(always, "SELECT pg_sleep(60)")
	var said *pgconn.PgError
	if errors.As(err, &said) {
		fmt.Println(said.Code)
	}
}
