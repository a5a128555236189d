#pragma once

#include <string>

#include "node/act/context.hpp"

namespace pgmahout::act {

/// A value of a libpq connection string: in single quotes, quotes and backslashes escaped.
[[nodiscard]] std::string conninfo_value(const std::string& text);

/// The primary_conninfo for streaming from that primary. It uses a passfile, so it holds no secret.
/// It sets application_name, which synchronous_standby_names must match, and keepalives, so that a
/// vanished primary is noticed within seconds.
[[nodiscard]] std::string primary_conninfo(const Context& context, const model::Node& primary);

/// The same for another node's configuration; every node has the same passfile path.
[[nodiscard]] std::string primary_conninfo_of(const Context& context, const model::Node& standby,
                                              const model::Node& primary);

/// The application_name of a copy's sessions, and of a rewind's.
inline constexpr const char* kCopyName = "pg_basebackup";
inline constexpr const char* kRewindName = "pg_rewind";

/// The connection string for pg_rewind: a superuser that the primary accepts.
[[nodiscard]] std::string superuser_conninfo(const Context& context, const model::Node& primary);

/// primary_conninfo() for a program that copies for long. It outlasts a short break of the link.
/// Under the node's own name the program would confirm commits, which no failover could find.
[[nodiscard]] std::string conninfo_for_long_work(const Context& context, const model::Node& primary,
                                                 std::string_view name);

}  // namespace pgmahout::act
