#pragma once

#include <string>
#include <vector>

#include "ports/sql.hpp"

namespace pgmahout::observe {

/// A collation that a database uses, and that takes its order from the C library or from ICU.
struct Collation {
  std::string database;
  std::string oid;       ///< as indexes name it
  std::string object;    ///< as ALTER names it: "DATABASE shop", "COLLATION public.natural"
  std::string provider;  ///< libc or icu
  std::string locale;
  std::string recorded;  ///< the library's version that the indexes were built with; empty: unknown
  std::string actual;    ///< the one that this server has; empty: its library tells none

  [[nodiscard]] std::string title() const { return locale + " (" + provider + ")"; }
  /// Data from a library without versions, such as musl, may have any order.
  [[nodiscard]] bool has_changed() const { return recorded != actual; }
};

[[nodiscard]] inline std::string version_in_words(const std::string& version) {
  return version.empty() ? "of an unknown version" : version;
}

using Collations = std::vector<Collation>;

/// Those of all databases of that server. C, POSIX, C.UTF-8 and the built-in ones have no version,
/// and are left out.
[[nodiscard]] model::Result<Collations> ask_collations(ports::Sql& sql, ports::SqlTarget server,
                                                       const ports::Deadline& deadline);

/// Whether a login or a query has failed because the host lacks a locale.
[[nodiscard]] bool lacks_locale(const model::Error& error);

/// Lists the locales and libraries that this server's data need and its host lacks: "the locale
/// de_DE.UTF-8 of the database shop", "the library postgis-3 of the database maps".
[[nodiscard]] model::Result<std::vector<std::string>> ask_lacks(ports::Sql& sql,
                                                                ports::SqlTarget server,
                                                                const ports::Deadline& deadline);

}  // namespace pgmahout::observe
