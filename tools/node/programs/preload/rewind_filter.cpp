// Loaded into pg_rewind, which copies every file of the primary's pg_wal and has no option against
// that. Most of them are recycled files that hold no WAL yet, up to max_wal_size. This adds the
// condition in $PGMAHOUT_REWIND_FILES to the query that lists the primary's files. Should a release
// word that query otherwise, it copies everything as before.
//
// pg_rewind also removes whatever the primary lacks. So this hides from it what belongs to other
// data: our folders, and the tablespaces of another version than $PGMAHOUT_REWIND_VERSION.
#include <dirent.h>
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

namespace {

bool is_of_other_data(const char* name) {
  const char* own = std::getenv("PGMAHOUT_REWIND_VERSION");
  if (own == nullptr) return false;
  const bool is_of_version =
      std::strstr(name, "PG_") == name && std::strspn(name + 3, "0123456789") > 0;
  return std::strstr(name, "pgmahout-") == name ||
         (is_of_version && std::strstr(name, own) != name);
}

template <typename Entry>
Entry* next_own_entry(const char* function, DIR* directory) {
  const auto next = reinterpret_cast<Entry* (*)(DIR*)>(dlsym(RTLD_NEXT, function));
  Entry* entry = next(directory);
  while (entry != nullptr && is_of_other_data(&entry->d_name[0])) entry = next(directory);
  return entry;
}

}  // namespace

// NOLINTBEGIN(readability-inconsistent-declaration-parameter-name)
extern "C" dirent* readdir(DIR* directory) { return next_own_entry<dirent>("readdir", directory); }

extern "C" dirent64* readdir64(DIR* directory) {
  return next_own_entry<dirent64>("readdir64", directory);
}
// NOLINTEND(readability-inconsistent-declaration-parameter-name)
// NOLINTEND(concurrency-mt-unsafe,cppcoreguidelines-pro-type-vararg,cppcoreguidelines-pro-type-reinterpret-cast,cppcoreguidelines-no-malloc,cppcoreguidelines-owning-memory)
