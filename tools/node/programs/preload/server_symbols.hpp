#pragma once

#include <charconv>
#include <cstring>

// One build of the library serves every major version that pgmahout offers, so it declares the few
// names of PostgreSQL that it uses. tests/commit_guard runs it in each of them.
// NOLINTBEGIN(readability-identifier-naming,cppcoreguidelines-*)
extern "C" {
using Word = void*;
// Version 13 has one argument less. Passing a word too many does no harm.
using UtilityHook = void (*)(Word, Word, Word, Word, Word, Word, Word, Word);
extern int* MyProcPort;  // begins with the client's socket
extern UtilityHook ProcessUtility_hook;
void standard_ProcessUtility(Word, Word, Word, Word, Word, Word, Word, Word);
int CreateCommandTag(Word statement);
const char* GetCommandTagName(int tag);
const char* GetConfigOption(const char* name, bool missing_ok, bool restrict_privileged);
void SetConfigOption(const char* name, const char* value, int context, int source);
}
// NOLINTEND(readability-identifier-naming,cppcoreguidelines-*)

#pragma GCC visibility push(hidden)
namespace pgmahout::preload {

inline constexpr int kOfReload = 2;   // PGC_SIGHUP, which may set all that is set here
inline constexpr int kAboveAll = 10;  // PGC_S_OVERRIDE

inline const char* setting(const char* name) {
  const char* value = GetConfigOption(name, true, false);
  return value == nullptr ? "" : value;
}

// strtol would bind to a newer C library than the oldest nodes have.
template <typename Number = int>
Number number_in(const char* text) {
  Number number = 0;
  std::from_chars(text, text + std::strlen(text), number);  // NOLINT(cppcoreguidelines-*)
  return number;
}

/// Returns the hook that must be called in its place.
inline UtilityHook take_utility_hook(UtilityHook ours) {
  const auto next = ProcessUtility_hook == nullptr ? standard_ProcessUtility : ProcessUtility_hook;
  ProcessUtility_hook = ours;
  return next;
}

/// Ends the transaction, and does not return.
void raise_error(int sqlstate, const char* message, const char* hint);

void clean_pooled_sessions();

/// Each of these two once, at the end of the login.
void keep_last_connections();
void set_up_reader();
/// Before the commit of a transaction that has written.
void refuse_readers_writes();

}  // namespace pgmahout::preload
#pragma GCC visibility pop
