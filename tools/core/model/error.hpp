#pragma once

#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <vector>

namespace pgmahout::model {

/// What kind of thing went wrong. Each kind has one exit code (exit_code.hpp).
enum class ErrorKind : std::uint8_t {
  usage,        ///< the command line is wrong
  invalid,      ///< the inventory or another input file is wrong
  refused,      ///< a rule forbids it; nothing was done
  failed,       ///< the operation failed; everything is as it was before
  incomplete,   ///< it broke after the point of no return; running again completes it
  no_answer,    ///< the other side did not answer: the outcome is unknown
  interrupted,  ///< a signal ended it
  internal,     ///< a bug in pgmahout
};

/// A place in an input file; lines and columns count from 1, 0 means unknown.
struct SourcePosition {
  std::string file;
  int line = 0;
  int column = 0;

  bool operator==(const SourcePosition&) const = default;
};

/// One failure, with what the user needs to act on it.
struct Error {
  ErrorKind kind = ErrorKind::failed;
  std::string what;                     ///< one sentence, lower case, no final period
  std::string node;                     ///< the host concerned; empty: none
  std::string command;                  ///< what was being run; never holds a secret
  std::string hint;                     ///< what to do next; empty: no advice
  std::optional<SourcePosition> where;  ///< the place in the input, when input is at fault
  std::string sqlstate;  ///< if PostgreSQL reported the error; it does not leave the process

  bool operator==(const Error&) const = default;
};

/// All errors of one validation, e.g. of an inventory. Never empty when returned as a failure.
using Errors = std::vector<Error>;

template <typename T>
using Result = std::expected<T, Error>;

/// Success or the error, for a caller that has no use for the value.
template <typename T>
[[nodiscard]] Result<void> without_value(const Result<T>& result) {
  if (!result) return std::unexpected(result.error());
  return {};
}

/// "file:line:column: [node] what (while command)\n  hint: ...", with the empty parts left out.
[[nodiscard]] std::string to_string(const Error& error);

}  // namespace pgmahout::model
