#pragma once

#include <string>

#include "node/act/upgrade/each_database.hpp"

// Some changes of the schema fire no event trigger, and the triggers can be switched off.
namespace pgmahout::act::upgrade {

/// Refused, with the first differences, unless both sessions' databases have the same objects.
[[nodiscard]] Done compare_catalogs(const Context& serving, ports::SqlSession& source,
                                    const Context& other, ports::SqlSession& target);

/// The same for all databases.
[[nodiscard]] Done compare_catalogs(const Context& serving, const Context& other);

/// A text that changes with every change of the database's schema. It is quick to read.
[[nodiscard]] model::Result<std::string> catalog_mark(const Context& context,
                                                      ports::SqlSession& session);

/// Notes the texts of this database's views, policies, defaults and the like. compare_catalogs()
/// then tells one that has changed in one version only.
[[nodiscard]] Done note_expressions(const Context& context, ports::SqlSession& session);

}  // namespace pgmahout::act::upgrade
