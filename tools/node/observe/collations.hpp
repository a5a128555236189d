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
  std::string actual;    ///< the one that this server has

  [[nodiscard]] std::string title() const { return locale + " (" + provider + ")"; }
  [[nodiscard]] bool has_changed() const { return !recorded.empty() && recorded != actual; }
};

using Collations = std::vector<Collation>;

/// Those of all databases of that server. C, POSIX, C.UTF-8 and the built-in ones have no version,
/// and are left out.
[[nodiscard]] model::Result<Collations> ask_collations(ports::Sql& sql, ports::SqlTarget server,
                                                       const ports::Deadline& deadline);

}  // namespace pgmahout::observe
