// Loaded into pg_rewind, which copies every file of the primary's pg_wal and has no option against
// that. Most of them are recycled files that hold no WAL yet, up to max_wal_size. This adds the
// condition in $PGMAHOUT_REWIND_FILES to the query that lists the primary's files. Should a release
// word that query otherwise, it copies everything as before.
#include <dlfcn.h>
#include <libpq-fe.h>

#include <cstdio>
#include <cstdlib>
#include <cstring>

// The C library alone serves here: pg_rewind loads no other.
// NOLINTBEGIN(concurrency-mt-unsafe,cppcoreguidelines-pro-type-vararg,cppcoreguidelines-pro-type-reinterpret-cast,cppcoreguidelines-no-malloc,cppcoreguidelines-owning-memory)
extern "C" PGresult* PQexec(PGconn* conn, const char* query) {
  const auto run = reinterpret_cast<decltype(&PQexec)>(dlsym(RTLD_NEXT, "PQexec"));
  const char* condition = std::getenv("PGMAHOUT_REWIND_FILES");
  const bool lists_files =
      std::strstr(query, "WITH RECURSIVE files (path, filename, size, isdir)") == query;
  char* narrowed = nullptr;
  if (condition == nullptr || !lists_files ||
      asprintf(&narrowed, "SELECT * FROM (%s) AS listed (file) WHERE %s", query, condition) < 0)
    return run(conn, query);
  PGresult* result = run(conn, narrowed);
  std::free(narrowed);
  if (PQresultStatus(result) == PGRES_TUPLES_OK) return result;
  PQclear(result);
  return run(conn, query);
}
// NOLINTEND(concurrency-mt-unsafe,cppcoreguidelines-pro-type-vararg,cppcoreguidelines-pro-type-reinterpret-cast,cppcoreguidelines-no-malloc,cppcoreguidelines-owning-memory)
