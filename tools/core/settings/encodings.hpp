#pragma once

#include <optional>
#include <span>
#include <string_view>

// Encodings and locales of databases, as PostgreSQL and the C library name them.
namespace pgmahout::settings {

/// Encodings that a database can have; PostgreSQL knows more for its clients.
[[nodiscard]] std::span<const std::string_view> encodings();

/// PostgreSQL's name of an encoding that a database can have, found by any spelling (utf-8).
[[nodiscard]] std::optional<std::string_view> encoding_named(std::string_view text);

/// The encoding that this locale requires of a database; nullopt if any encoding works.
[[nodiscard]] std::optional<std::string_view> encoding_of_locale(std::string_view locale);

/// Whether it is C, POSIX, or names a locale together with an encoding that a database can have.
[[nodiscard]] bool is_locale(std::string_view text);

}  // namespace pgmahout::settings
