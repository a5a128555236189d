<?php
// Cancels a query by PHP's pgsql, because PDO cannot; see ../test_cancel.py.
$session = pg_connect("");
pg_send_query($session, "SELECT pg_sleep(60)");
fgets(STDIN);
// It keeps the server's error to itself, and returns once that has come.
if (pg_cancel_query($session)) echo "57014";
