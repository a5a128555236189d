# Cancels a query by Ruby's pg; see ../test_cancel.py.
require "pg"

session = PG.connect
session.send_query("SELECT pg_sleep(60)")
gets
session.cancel
puts session.get_result.error_field(PG::PG_DIAG_SQLSTATE)
