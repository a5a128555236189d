#pragma once

#include <optional>
#include <string>
#include <vector>

#include "render/pg_hba.hpp"
#include "settings/address.hpp"

// Access rules as values that can be combined. In a list the first match decides, and a login
// without a match is refused.

namespace pgmahout::render {

/// The database, the role or the address of a rule.
struct AccessField {
  std::string text = "all";  ///< as in the file
  /// Only a server knows what it matches: a group, a regular expression, a file, a host's name.
  bool is_pattern = false;
  std::optional<settings::Network> network = std::nullopt;

  [[nodiscard]] bool is_all() const { return text == "all"; }
  /// Whether it certainly matches all that `other` matches.
  [[nodiscard]] bool covers(const AccessField& other) const;
  /// Whether the two certainly have no match in common.
  [[nodiscard]] bool excludes(const AccessField& other) const;
};

[[nodiscard]] AccessField address_field(const std::string& text);
[[nodiscard]] AccessField address_field(const settings::Network& network);

// The kinds of connections, as bits.
inline constexpr unsigned kInClear = 1;
inline constexpr unsigned kByTls = 2;
inline constexpr unsigned kByGss = 4;
inline constexpr unsigned kAnyWay = kInClear | kByTls | kByGss;

/// A rule for one database and one role.
struct Access {
  unsigned ways = kAnyWay;
  AccessField database = {};
  AccessField user = {};
  AccessField address = {};
  std::string method = "reject";
  std::string options;
  bool is_missed = false;  ///< a person is told where it ends as a refusal

  [[nodiscard]] bool admits() const { return method != "reject"; }
  [[nodiscard]] bool asks_only_for_password() const;
};

using AccessList = std::vector<Access>;

/// The lines that concern sessions over TCP. No proxy passes a client on without a password, so
/// `trust` asks for one.
[[nodiscard]] AccessList access_list(const std::vector<HbaLine>& lines);

[[nodiscard]] std::vector<HbaLine> lines_of(const AccessList& list);

/// A list that admits only what both admit, by the stricter method. Where no rule can say that
/// exactly, it refuses more. It ends with a refusal of everybody.
[[nodiscard]] AccessList admitted_by_both(AccessList one, AccessList other);

/// Cuts the networks into parts that each of the rules' networks covers or excludes.
[[nodiscard]] std::vector<AccessField> uniform_parts(const std::vector<std::string>& networks,
                                                     const AccessList& rules);

}  // namespace pgmahout::render
