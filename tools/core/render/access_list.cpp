#include "render/access_list.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <string_view>
#include <tuple>

#include "render/quote.hpp"

namespace pgmahout::render {

namespace {

using NamedWays = std::pair<std::string_view, unsigned>;
constexpr std::array<NamedWays, 5> kConnectionTypes{{{"host", kAnyWay},
                                                     {"hostssl", kByTls},
                                                     {"hostnossl", kInClear | kByGss},
                                                     {"hostgssenc", kByGss},
                                                     {"hostnogssenc", kInClear | kByTls}}};

// The strictest last. The first two also admit a role that has only an MD5 hash.
constexpr std::array<std::string_view, 3> kPasswordMethods{"password", "md5", "scram-sha-256"};

// Quotes are dropped where they change nothing, so that a name has one spelling.
AccessField name_field(const std::string& text, bool is_database) {
  const bool is_quoted = text.size() > 2 && text.starts_with('"') && text.ends_with('"');
  const std::string bare = is_quoted ? text.substr(1, text.size() - 2) : text;
  const bool is_keyword =
      is_database && (text == "sameuser" || text == "samerole" || text == "samegroup");
  if (is_keyword || text.starts_with('+') || text.starts_with('@') || bare.starts_with('/'))
    return {.text = text, .is_pattern = true};
  return {.text = is_quoted && quote_hba(bare) == bare ? bare : text};
}

void add_accesses(const HbaLine& line, unsigned ways, AccessList& list) {
  for (const auto& database : hba_field_parts(line.database)) {
    if (database == "replication") continue;
    for (const auto& user : hba_field_parts(line.user))
      list.push_back({.ways = ways,
                      .database = name_field(database, true),
                      .user = name_field(user, false),
                      .address = address_field(line.address),
                      .method = line.method == "trust" ? "md5" : line.method,
                      .options = line.method == "reject" ? "" : line.options});
  }
}

// Only a pair of types gives kInClear alone. The nearest type matches more.
const NamedWays& type_for(unsigned ways) {
  const auto* found = std::ranges::find(kConnectionTypes, ways, &NamedWays::second);
  return found == kConnectionTypes.end() ? type_for(ways | kByGss) : *found;
}

bool are_nested(const AccessField& one, const AccessField& other) {
  return one.covers(other) || other.covers(one);
}

// What both match, or else one of the two, for a refusal: one that refuses anyway, or a single
// name.
const AccessField& narrower(const Access& one, const Access& other, AccessField Access::* field) {
  const auto& [first, second] = std::tie(one.*field, other.*field);
  if (are_nested(first, second)) return first.covers(second) ? second : first;
  return !other.admits() || first.is_pattern ? second : first;
}

bool have_no_login_in_common(const Access& one, const Access& other) {
  return (one.ways & other.ways) == 0 || one.database.excludes(other.database) ||
         one.user.excludes(other.user) || one.address.excludes(other.address);
}

bool covers_common_logins(const Access& earlier, const Access& one, const Access& other) {
  const auto covers = [&](AccessField Access::* field) {
    return (earlier.*field).covers(one.*field) || (earlier.*field).covers(other.*field);
  };
  return (one.ways & other.ways & ~earlier.ways) == 0 && covers(&Access::database) &&
         covers(&Access::user) && covers(&Access::address);
}

// Two unlike methods cannot be asked of one client.
void set_stricter_method(const Access& one, const Access& other, Access& both) {
  const auto rank = [](const Access& each) {
    return std::ranges::find(kPasswordMethods, each.method);
  };
  const bool are_passwords =
      rank(one) != kPasswordMethods.end() && rank(other) != kPasswordMethods.end();
  if (one.options != other.options || (!are_passwords && one.method != other.method)) return;
  both.method = rank(one) < rank(other) ? other.method : one.method;
  both.options = one.options;
}

// Nullopt if the rules that follow for `one` may decide: they are at least as strict.
std::optional<Access> for_common_logins(const Access& one, const Access& other) {
  const unsigned ways = one.ways & other.ways;
  Access both{.ways = type_for(ways).second,
              .database = narrower(one, other, &Access::database),
              .user = narrower(one, other, &Access::user),
              .address = narrower(one, other, &Access::address),
              .is_missed = one.is_missed || (other.is_missed && (one.admits() || other.admits()))};
  set_stricter_method(one, other, both);
  if (both.ways == ways && are_nested(one.database, other.database) &&
      are_nested(one.user, other.user) && are_nested(one.address, other.address))
    return both;
  if (both.method == one.method) return std::nullopt;
  both.method = "reject";
  both.options.clear();
  both.is_missed = true;
  return both;
}

settings::Network half_of(settings::Network network, bool is_upper) {
  constexpr unsigned kHighestBit = 0x80;
  const auto bit = static_cast<unsigned>(network.prefix++);
  auto& byte = network.base.bytes.at(bit / 8);
  const unsigned mask = kHighestBit >> (bit % 8);
  byte = static_cast<std::uint8_t>(is_upper ? byte | mask : byte & ~mask);
  return network;
}

void add_uniform_parts(const settings::Network& network, const AccessList& rules,
                       std::vector<AccessField>& parts) {
  const AccessField whole = address_field(network);
  const auto is_inside = [&](const Access& rule) {
    return whole.covers(rule.address) && !rule.address.covers(whole);
  };
  if (std::ranges::none_of(rules, is_inside)) return parts.push_back(whole);
  for (const bool is_upper : {false, true})
    add_uniform_parts(half_of(network, is_upper), rules, parts);
}

}  // namespace

bool AccessField::covers(const AccessField& other) const {
  if (network && other.network)
    return network->prefix <= other.network->prefix && network->contains(other.network->base);
  return is_all() || text == other.text;
}

bool AccessField::excludes(const AccessField& other) const {
  return !is_pattern && !other.is_pattern && !are_nested(*this, other);
}

// PgBouncer warns of a network whose host bits are set.
AccessField address_field(const settings::Network& network) {
  settings::Network plain = network;
  while (plain.prefix < plain.base.bits()) plain = half_of(plain, false);
  plain.prefix = network.prefix;
  return {.text = fmt::format("{}/{}", to_string(plain.base), plain.prefix), .network = plain};
}

AccessField address_field(const std::string& text) {
  if (const auto network = settings::parse_network(text)) return address_field(*network);
  if (const auto host = settings::parse_address(text))
    return address_field(settings::Network{*host, host->bits()});
  return {.text = text, .is_pattern = text != "all"};
}

bool Access::asks_only_for_password() const {
  return options.empty() && std::ranges::contains(kPasswordMethods, method);
}

AccessList access_list(const std::vector<HbaLine>& lines) {
  AccessList list;
  for (const auto& line : lines) {
    const auto* type = std::ranges::find(kConnectionTypes, line.type, &NamedWays::first);
    if (type != kConnectionTypes.end()) add_accesses(line, type->second, list);
  }
  return list;
}

std::vector<HbaLine> lines_of(const AccessList& list) {
  std::vector<HbaLine> lines;
  for (const auto& each : list)
    lines.push_back({std::string(type_for(each.ways).first), each.database.text, each.user.text,
                     each.address.text, each.method, each.options});
  return lines;
}

// A login's first match among the pairs is the pair of its first matches.
AccessList admitted_by_both(AccessList one, AccessList other) {
  one.emplace_back();
  other.emplace_back();
  AccessList list;
  for (const auto& first : one)
    for (const auto& second : other) {
      const auto is_earlier = [&](const Access& each) {
        return covers_common_logins(each, first, second);
      };
      if (have_no_login_in_common(first, second) || std::ranges::any_of(list, is_earlier)) continue;
      if (auto both = for_common_logins(first, second)) list.push_back(*std::move(both));
    }
  return list;
}

std::vector<AccessField> uniform_parts(const std::vector<std::string>& networks,
                                       const AccessList& rules) {
  std::vector<AccessField> parts;
  for (const auto& each : networks)
    if (const auto network = address_field(each).network) add_uniform_parts(*network, rules, parts);
  return parts;
}

}  // namespace pgmahout::render
