// Cancels a query by node-postgres; see ../test_cancel.py.
const { Client, Query } = require("pg");

const session = new Client();
session.connect().then(() => {
  const query = session.query(new Query("SELECT pg_sleep(60)"));
  query.on("error", (error) => {
    console.log(error.code);
    process.exit();
  });
  process.stdin.once("data", () => new Client().cancel(session, query));
});
