// A session of PgBouncer forgets its client whenever it becomes idle, because the next transaction
// may be another client's. PgBouncer's own reset query would cost each transaction two round trips.
#include <algorithm>
#include <array>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <string_view>

#include "model/commit_guard_names.hpp"
#include "server_symbols.hpp"

// An error leaves by longjmp, so nothing here has a destructor.
// NOLINTBEGIN(readability-identifier-naming,concurrency-mt-unsafe,cppcoreguidelines-*,cert-*)
extern "C" {
struct ClientMethods {
  std::array<void*, 4> others;
  int (*put_message)(char type, const char* content, std::size_t size);
  std::array<void*, 3> more;  // two of them in version 13 only
};
struct Rows {
  Word columns;
  Word* rows;
};
extern const ClientMethods* PqCommMethods;
extern bool ExitOnAnyError;
extern volatile std::uint32_t InterruptHoldoffCount;
extern std::uint64_t SPI_processed;
extern Rows* SPI_tuptable;
void ResetAllOptions();
[[gnu::weak]] void ReportChangedGUCOptions();  // version 13 reports each change at once
void LockReleaseAll(std::uint16_t method, bool all);
void ResetSequenceCaches();
void StartTransactionCommand();
void CommitTransactionCommand();
Word GetTransactionSnapshot();
void PushActiveSnapshot(Word snapshot);
void PopActiveSnapshot();
void PortalHashTableDeleteAll();
void Async_UnlistenAll();
void ResetTempTableNamespace();
void DropPreparedStatement(const char* name, bool must_exist);
int SPI_connect();
int SPI_execute(const char* statement, bool is_read_only, long most);
char* SPI_getvalue(Word row, Word columns, int number);
int SPI_finish();
char* pstrdup(const char* text);
void pfree(void* memory);
}

namespace pgmahout::preload {

namespace {

constexpr int kOfUser = 6;      // PGC_USERSET
constexpr int kOfSession = 13;  // PGC_S_SESSION
constexpr std::uint16_t kAdvisoryLocks = 2;
constexpr char kReadyForQuery = 'Z';
constexpr char kParameterStatus = 'S';

// These commands leave only settings behind. A procedure's statements each pass the hook.
constexpr auto kHarmless = std::to_array<std::string_view>(
    {"BEGIN", "START TRANSACTION", "COMMIT", "ROLLBACK", "SAVEPOINT", "RELEASE", "SET", "RESET",
     "SHOW", "SET CONSTRAINTS", "LOCK TABLE", "NOTIFY", "CALL", "DO", "DEALLOCATE"});

// A parameter that PgBouncer sets for each client, and so expects to stay.
struct Tracked {
  const char* name = nullptr;
  char* value = nullptr;
};

std::array<Tracked, 16> tracked;
const char* first_role = nullptr;
const ClientMethods* servers_methods = nullptr;
ClientMethods our_methods{};
UtilityHook next_hook = nullptr;
bool is_first_statement = true;
bool is_cleaning = false;
bool may_have_objects = false;
bool has_prepared = false;

void reset_settings() {
  for (auto& each : tracked)
    if (each.name != nullptr) each.value = pstrdup(setting(each.name));
  ResetAllOptions();
  if (std::strcmp(setting("role"), first_role) != 0)
    SetConfigOption("role", nullptr, kOfUser, kOfSession);
  for (const auto& [name, value] : tracked) {
    if (name == nullptr) break;
    if (std::strcmp(setting(name), value) != 0) SetConfigOption(name, value, kOfUser, kOfSession);
    pfree(value);
  }
  if (ReportChangedGUCOptions != nullptr) ReportChangedGUCOptions();
}

// Those of the protocol are PgBouncer's, which shares them among its clients.
void drop_statements_of_sql() {
  SPI_connect();
  SPI_execute("SELECT name FROM pg_catalog.pg_prepared_statements WHERE from_sql", true, 0);
  for (std::uint64_t row = 0; row < SPI_processed; ++row)
    DropPreparedStatement(SPI_getvalue(SPI_tuptable->rows[row], SPI_tuptable->columns, 1), false);
  SPI_finish();
}

void drop_objects() {
  StartTransactionCommand();
  PortalHashTableDeleteAll();
  Async_UnlistenAll();
  PushActiveSnapshot(GetTransactionSnapshot());
  ResetTempTableNamespace();
  if (has_prepared) drop_statements_of_sql();
  PopActiveSnapshot();
  CommitTransactionCommand();
  may_have_objects = has_prepared = false;
}

// A session that cannot be cleaned ends.
void clean() {
  is_cleaning = ExitOnAnyError = true;
  InterruptHoldoffCount = InterruptHoldoffCount + 1;
  reset_settings();
  LockReleaseAll(kAdvisoryLocks, true);
  ResetSequenceCaches();
  if (may_have_objects) drop_objects();
  InterruptHoldoffCount = InterruptHoldoffCount - 1;
  is_cleaning = ExitOnAnyError = false;
}

int on_message(char type, const char* content, std::size_t size) {
  const auto is_about = [&](const Tracked& each) {
    return each.name != nullptr && std::strcmp(each.name, content) == 0;
  };
  if (type == kReadyForQuery && *content == 'I') clean();
  if (type == kParameterStatus && is_cleaning && std::ranges::any_of(tracked, is_about)) return 0;
  return servers_methods->put_message(type, content, size);
}

void begin_as_pooled(const char* names) {
  char* rest = strdup(names);
  first_role = strdup(setting("role"));
  if (rest == nullptr || first_role == nullptr) std::exit(1);
  for (auto& each : tracked) each.name = strsep(&rest, " ");
  servers_methods = PqCommMethods;
  const bool is_version_13 = ReportChangedGUCOptions == nullptr;
  std::memcpy(&our_methods, servers_methods,
              sizeof our_methods - (is_version_13 ? 0 : 2 * sizeof(void*)));
  our_methods.put_message = on_message;
  PqCommMethods = &our_methods;
}

// NOLINTNEXTLINE(readability-function-size): PostgreSQL chooses the arguments
void on_statement(Word statement, Word b, Word c, Word d, Word e, Word f, Word g, Word h) {
  if (servers_methods != nullptr) {
    const std::string_view tag = GetCommandTagName(CreateCommandTag(statement));
    may_have_objects = may_have_objects || !std::ranges::contains(kHarmless, tag);
    has_prepared = has_prepared || tag == "PREPARE";
  }
  next_hook(statement, b, c, d, e, f, g, h);
  if (!is_first_statement) return;
  is_first_statement = false;
  if (const char* names = setting(model::commit_guard::kPooled); *names != '\0')
    begin_as_pooled(names);
}

}  // namespace

void clean_pooled_sessions() { next_hook = take_utility_hook(on_statement); }

}  // namespace pgmahout::preload
// NOLINTEND(readability-identifier-naming,concurrency-mt-unsafe,cppcoreguidelines-*,cert-*)
