// Loaded into PostgreSQL, where it holds three rules without the delay of a watching service:
// - Only a node's own WAL receiver acknowledges commits.
// - A cancel does not end a commit's wait for the standbys, which PostgreSQL would call a success.
// - Once the cluster has promised it, no commit succeeds that no standby has.
#include <arpa/inet.h>
#include <fcntl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <cinttypes>
#include <csignal>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <ctime>

#include "model/commit_guard_names.hpp"
#include "server_symbols.hpp"

// The names are PostgreSQL's, and the C library alone serves in its processes, which have one
// thread. An error leaves by longjmp, so nothing here has a destructor.
// NOLINTBEGIN(readability-identifier-naming,concurrency-mt-unsafe,cppcoreguidelines-*,cert-*,bugprone-reserved-identifier,bugprone-signal-handler)
extern "C" {
struct WalSenders {
  std::array<void*, 6> queues;
  std::array<volatile std::uint64_t, 3> acknowledged;  // written, flushed, applied
};
extern WalSenders* WalSndCtl;
bool errstart(int level, const char* domain);
void errfinish(const char* file, int line, const char* function);
int errcode(int code);
int errmsg_internal(const char* format, ...);
int errhint(const char* format, ...);
extern char* DataDir;
extern char* SyncRepStandbyNames;
extern char* application_name;
extern bool IsUnderPostmaster;
extern bool am_walsender;
extern bool am_db_walsender;
extern int synchronous_commit;
extern int whereToSendOutput;
extern std::uint64_t XactLastRecEnd;
extern std::uint64_t XactLastCommitEnd;
extern volatile std::sig_atomic_t InterruptPending;
extern volatile std::sig_atomic_t ProcDiePending;
extern volatile std::sig_atomic_t QueryCancelPending;
void RegisterXactCallback(void (*callback)(int event, void* argument), void* argument);
std::uint32_t GetTopTransactionIdIfAny();
std::uint64_t GetSystemIdentifier();
}

namespace {

namespace names = pgmahout::model::commit_guard;
using pgmahout::preload::kAboveAll;
using pgmahout::preload::kOfReload;
using pgmahout::preload::number_in;
using pgmahout::preload::setting;

enum Event : std::uint8_t {
  kCommit = 0,
  kAbort = 2,
  kPrepare = 4,
  kPreCommit = 5,
  kPrePrepare = 7
};
constexpr int kAboveFiles = 4;  // PGC_S_ARGV: a role, a database and SET still win
constexpr int kRemoteWrite = 2;
constexpr int kRemoteFlush = 3;
constexpr int kNotInPrerequisiteState = 5 + (5 << 6);  // 55000
constexpr int kFirstWithClientWarnings = 14;
// A commit that is only being flushed ends sooner, and its client keeps the session.
constexpr std::time_t kSecondsAfterCancel = 1;

using Text = std::array<char, 1024>;

bool is_set_up = false;
struct sigaction servers_cancel{};
timer_t patience{};
bool has_timer = false;
volatile std::sig_atomic_t is_committing = 0;
volatile std::sig_atomic_t is_cancelled = 0;

int major_version() { return number_in(setting("server_version_num")) / 10000; }

Text record_path(const char* name, const char* rest = "") {
  Text path{};
  std::snprintf(path.data(), path.size(), "%s/%s%s", setting(names::kStateDirectory), name, rest);
  return path;
}

Text read_file(const char* path) {
  Text text{};
  if (const int file = open(path, O_RDONLY | O_CLOEXEC); file >= 0) {
    if (read(file, text.data(), text.size() - 1) < 0) text.front() = '\0';
    close(file);
  }
  return text;
}

void write_file(const Text& path, const char* text) {
  const int file = open(path.data(), O_WRONLY | O_CREAT | O_CLOEXEC | O_SYNC, S_IRUSR | S_IWUSR);
  if (file < 0) return;
  if (write(file, text, std::strlen(text)) < 0) std::perror(path.data());
  close(file);
}

bool is_promised() {
  const auto cluster = read_file(record_path(names::kPromiseRecord).data());
  return number_in<std::uint64_t>(cluster.data()) == GetSystemIdentifier();
}

// Who acknowledges.

bool is_client_at(const char* address) {
  sockaddr_in6 client{};
  socklen_t size = sizeof client;
  in6_addr wanted{};
  if (getpeername(*MyProcPort, reinterpret_cast<sockaddr*>(&client), &size) != 0 ||
      inet_pton(client.sin6_family, address, &wanted) != 1)
    return false;
  if (client.sin6_family == AF_INET6) return std::memcmp(&client.sin6_addr, &wanted, 16) == 0;
  return std::memcmp(&reinterpret_cast<sockaddr_in*>(&client)->sin_addr, &wanted, 4) == 0;
}

// Empty if no node has the client's name.
Text address_of_its_name() {
  Text entry{};
  Text address{};
  const int length = std::snprintf(entry.data(), entry.size(), "/%s=", application_name);
  if (const char* found = std::strstr(setting(names::kNodes), entry.data());
      found != nullptr && std::strpbrk(application_name, "/=") == nullptr)
    std::memcpy(address.data(), found + length, std::strcspn(found + length, "/") % address.size());
  return address;
}

// A copy of a standby may run on that standby's host, but only the node's own server signs. One
// that has not restarted with this library yet is known by its name and address alone.
bool is_nodes_own(const char* address) {
  if (am_db_walsender || !is_client_at(address)) return false;
  const auto has_signed = record_path(names::kSignedRecord, application_name);
  const bool signed_before = access(has_signed.data(), F_OK) == 0;
  if (*setting(names::kSignature) == '\0') return !signed_before;
  if (!signed_before) write_file(has_signed, "");
  return true;
}

// A WAL sender that knows no synchronous standbys is none, also after a reload.
void judge_receiver() {
  const auto address = address_of_its_name();
  const bool has_nodes_name = address.front() != '\0';
  if (has_nodes_name && is_nodes_own(address.data())) return;
  SetConfigOption("synchronous_standby_names", "", kOfReload, kAboveAll);
  if (!has_nodes_name) return;
  Text name{};
  std::snprintf(name.data(), name.size(), "%s%s", names::kStrangersPrefix, application_name);
  SetConfigOption("application_name", name.data(), kOfReload, kAboveAll);
}

// Cancels.

void await_end_of_patience(std::time_t seconds) {
  const itimerspec time{.it_interval = {}, .it_value = {.tv_sec = seconds, .tv_nsec = 0}};
  if (has_timer) timer_settime(patience, 0, &time, nullptr);
}

void on_cancel(int number, siginfo_t* sender, void* context) {
  if (is_committing == 0 && (servers_cancel.sa_flags & SA_SIGINFO) != 0)
    return servers_cancel.sa_sigaction(number, sender, context);
  if (is_committing == 0) return servers_cancel.sa_handler(number);
  if (is_cancelled == 0) await_end_of_patience(kSecondsAfterCancel);
  is_cancelled = 1;
}

// The client learns that the outcome is unknown. The commit goes on waiting, invisible to others.
void on_end_of_patience(int /*number*/) {
  if (is_committing != 0 && MyProcPort != nullptr) shutdown(*MyProcPort, SHUT_RDWR);
}

void take_cancels() {
  sigaction(SIGINT, nullptr, &servers_cancel);
  if (servers_cancel.sa_handler == SIG_IGN || servers_cancel.sa_handler == SIG_DFL) return;
  struct sigaction ours = servers_cancel;
  ours.sa_flags |= SA_SIGINFO;
  ours.sa_sigaction = on_cancel;
  sigaction(SIGINT, &ours, nullptr);
  std::signal(SIGRTMIN, on_end_of_patience);
  sigevent event{};
  event.sigev_notify = SIGEV_SIGNAL;
  event.sigev_signo = SIGRTMIN;
  has_timer = timer_create(CLOCK_MONOTONIC, &event, &patience) == 0;
}

// Commits.

// The first transaction of a session is its login, which has applied the client's options.
void set_up_process() {
  is_set_up = true;
  if (MyProcPort != nullptr) {
    unsetenv("PGOPTIONS");
    SetConfigOption(names::kIsLoaded, "on", kOfReload, kAboveAll);
  }
  if (am_walsender) return judge_receiver();
  take_cancels();
  pgmahout::preload::set_up_reader();
  if (MyProcPort != nullptr && *setting(names::kIsStrict) != '\0')
    SetConfigOption("synchronous_commit", synchronous_commit > kRemoteFlush ? "remote_apply" : "on",
                    kOfReload, kAboveFiles);
}

void refuse_commit() {
  pgmahout::preload::raise_error(
      kNotInPrerequisiteState,
      "no standby would acknowledge this commit: synchronous_standby_names is empty",
      "pgmahout-heal sets it again. To commit without a standby, run: pgmahout go-alone");
}

void begin_commit() {
  pgmahout::preload::refuse_readers_writes();
  if (synchronous_commit < kRemoteWrite) return;
  if ((SyncRepStandbyNames == nullptr || *SyncRepStandbyNames == '\0') && is_promised())
    refuse_commit();
  is_committing = 1;
  if (QueryCancelPending == 0) return;
  QueryCancelPending = 0;
  std::raise(SIGINT);
}

// Other sessions see the commit from now on, unless the server is shutting down. Should this node
// be replaced, its rejoin reports the commits up to here as lost.
void note_visible(std::uint64_t end) {
  if (std::strstr(read_file("postmaster.pid").data(), "\nstopping") != nullptr) return;
  const auto path = record_path(names::kVisibleRecord);
  if (number_in<std::uint64_t>(read_file(path.data()).data()) >= end) return;
  Text text{};
  std::snprintf(text.data(), text.size(), "%020" PRIu64 "\n", end);
  write_file(path, text.data());
}

// Judged by the outcome, whatever has ended the wait. It is too late for an error, so the session
// ends without an answer, as PostgreSQL ends one that is terminated there.
void end_commit(std::uint64_t end) {
  if (is_committing == 0) return;
  if (end > WalSndCtl->acknowledged.front() && is_promised()) {
    note_visible(end);
    whereToSendOutput = 0;
    ProcDiePending = 1;
    InterruptPending = 1;
  }
  is_committing = 0;
  if (is_cancelled == 0) return;
  is_cancelled = 0;
  await_end_of_patience(0);
  // A procedure that commits in a loop must still end.
  std::raise(SIGINT);
}

void on_transaction(int event, void* /*argument*/) {
  if (!IsUnderPostmaster) return;
  if (!is_set_up) {
    set_up_process();
    if (event == kPreCommit && MyProcPort != nullptr && !am_walsender)
      pgmahout::preload::keep_last_connections();
  }
  const bool has_written = event == kPreCommit && GetTopTransactionIdIfAny() != 0;
  if (has_written) pgmahout::preload::refuse_readers_writes();
  // Only a transaction that has written WAL waits.
  if ((has_written && XactLastRecEnd != 0) || event == kPrePrepare) begin_commit();
  if (event == kCommit) end_commit(XactLastCommitEnd);
  if (event == kPrepare) end_commit(XactLastRecEnd);
  if (event == kAbort) end_commit(0);
}

UtilityHook next_utility = nullptr;

// COMMIT PREPARED waits within the statement.
// NOLINTNEXTLINE(readability-function-size): PostgreSQL chooses the arguments
void on_utility(Word statement, Word b, Word c, Word d, Word e, Word f, Word g, Word h) {
  const bool commits =
      IsUnderPostmaster &&
      std::strcmp(GetCommandTagName(CreateCommandTag(statement)), "COMMIT PREPARED") == 0;
  if (commits) begin_commit();
  next_utility(statement, b, c, d, e, f, g, h);
  if (commits) end_commit(XactLastRecEnd);
}

bool is_nodes_server() {
  char* own = realpath(setting(names::kDataDirectory), nullptr);
  char* running = realpath(DataDir, nullptr);
  const bool is_same = own != nullptr && running != nullptr && std::strcmp(own, running) == 0;
  std::free(own);
  std::free(running);
  return is_same;
}

}  // namespace

void pgmahout::preload::raise_error(int sqlstate, const char* message, const char* hint) {
  errstart(major_version() >= kFirstWithClientWarnings ? 21 : 20, nullptr);
  errcode(sqlstate);
  errmsg_internal("%s", message);
  errhint("%s", hint);
  errfinish("commit_guard.cpp", __LINE__, "raise_error");
}

// Pg_magic_struct, which grew in 15 and in 18.
extern "C" const void* Pg_magic_func() {
  static struct {
    std::array<int, 6> numbers;
    std::array<char, 32> product;
    std::array<const char*, 2> name_and_version;
  } magic{};
  const int major = major_version();
  const auto size = major >= 18   ? sizeof magic
                    : major >= 15 ? sizeof magic.numbers + sizeof magic.product
                                  : sizeof magic.numbers;
  magic = {
      {static_cast<int>(size), major * 100, number_in(setting("max_function_args")),
       number_in(setting("max_index_keys")), number_in(setting("max_identifier_length")) + 1, 1},
      {"PostgreSQL"},
      {}};
  return &magic;
}

// A server on other data, such as a copy that took the configuration along, is left as it is.
extern "C" void _PG_init() {
  if (!is_nodes_server()) return;
  setenv("PGOPTIONS", names::kSigningOptions, 1);
  RegisterXactCallback(on_transaction, nullptr);
  next_utility = pgmahout::preload::take_utility_hook(on_utility);
  pgmahout::preload::clean_pooled_sessions();
}
// NOLINTEND(readability-identifier-naming,concurrency-mt-unsafe,cppcoreguidelines-*,cert-*,bugprone-reserved-identifier,bugprone-signal-handler)
