#include "controller/inventory/references.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <optional>

#include "controller/inventory/builder.hpp"
#include "controller/inventory/to_json.hpp"
#include "model/parse.hpp"
#include "settings/scalars.hpp"

namespace pgmahout::inventory {

using settings::Place;
using settings::Value;
using settings::ValuePtr;

namespace {

// Only references that expand exponentially produce more text.
constexpr std::size_t kMaximumText = 1'000'000;

std::unexpected<model::Error> refuse(const Place& place, std::string what, std::string hint = {}) {
  return std::unexpected(model::Error{.kind = model::ErrorKind::invalid,
                                      .what = std::move(what),
                                      .hint = std::move(hint),
                                      .where = place.position()});
}

bool has_template(const std::string& text) {
  return text.find("{{") != std::string::npos || text.find("{%") != std::string::npos ||
         text.find("{#") != std::string::npos;
}

// The text is not shown: it may be a password with braces, or a filter with a password in it.
std::unexpected<model::Error> not_plain(const Place& place) {
  return refuse(place, "this is more than a plain reference",
                "only {{ other_variable }} is understood without Ansible; mark text that only "
                "looks like a reference with !unsafe");
}

bool is_identifier(std::string_view text) {
  const auto is_word = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_'; };
  return !text.empty() && std::isdigit(static_cast<unsigned char>(text.front())) == 0 &&
         std::ranges::all_of(text, is_word);
}

// One piece of a text: literal, or the name in a pair of braces.
struct Piece {
  bool reference = false;
  std::string text;
};

model::Result<std::vector<Piece>> split(const Value& value) {
  std::vector<Piece> pieces;
  std::string_view rest = *value.text();
  while (!rest.empty()) {
    const std::size_t open = std::min(rest.find("{{"), rest.size());
    const std::string_view literal = rest.substr(0, open);
    if (literal.find("{%") != std::string_view::npos ||
        literal.find("{#") != std::string_view::npos)
      return not_plain(value.place);
    if (!literal.empty()) pieces.push_back({false, std::string(literal)});
    rest.remove_prefix(open);
    if (rest.empty()) break;
    const std::size_t close = rest.find("}}");
    if (close == std::string_view::npos) return not_plain(value.place);
    const std::string_view name = model::trimmed(rest.substr(2, close - 2));
    if (!is_identifier(name)) return not_plain(value.place);
    pieces.push_back({true, std::string(name)});
    rest.remove_prefix(close + 2);
  }
  return pieces;
}

// The name is shown only if it is safe: it may be part of a password that contains braces.
std::unexpected<model::Error> no_variable(const Place& place, const std::string& name) {
  constexpr std::array<std::string_view, 3> kUsual{"pgmahout_", "vault_", "ansible_"};
  const bool usual =
      std::ranges::any_of(kUsual, [&](auto start) { return name.starts_with(start); });
  return refuse(place,
                usual || settings::is_harmless(name)
                    ? fmt::format("there is no variable {}", name)
                    : "the variable named in braces does not exist",
                "set it for this host or one of its groups; mark text that only looks like a "
                "reference with !unsafe");
}

// What Jinja prints for a value within text.
std::optional<std::string> text_within(const Value& value) {
  if (value.text()) return *value.text();
  if (value.is_null()) return "";
  if (const auto* flag = std::get_if<bool>(&value.data)) return *flag ? "True" : "False";
  if (value.list() || value.map()) return std::nullopt;
  return to_json(value).dump();
}

}  // namespace

bool has_template_or_vault(const Value& value) {
  if (value.vault) return true;
  if (value.list())
    return std::ranges::any_of(*value.list(),
                               [](const auto& item) { return has_template_or_vault(*item); });
  if (value.map())
    return std::ranges::any_of(
        *value.map(), [](const auto& entry) { return has_template_or_vault(*entry.value); });
  return value.text() && !value.unsafe && has_template(*value.text());
}

model::Result<ValuePtr> References::resolve(const std::string& name) {
  return follow(name, variables_->at(name).value->place);
}

References::Result References::follow(const std::string& name, const Place& place) {
  if (const auto known = done_.find(name); known != done_.end()) return known->second;
  const auto variable = variables_->find(name);
  if (variable == variables_->end()) return no_variable(place, name);
  if (std::ranges::contains(open_, name))
    return refuse(place, fmt::format("the variables refer to each other in a circle: {} -> {}",
                                     fmt::join(open_, " -> "), name));
  if (open_.size() >= kMaximumDepth) return refuse(place, "the references are nested too deeply");
  open_.push_back(name);
  auto value = replace(variable->second.value);
  open_.pop_back();
  if (value) done_[name] = *value;
  return value;
}

References::Result References::replace(const ValuePtr& value) {
  if (value->vault) return open_vault(*value);
  if (value->unsafe) return value;
  if (value->text()) return has_template(*value->text()) ? replace_text(*value) : Result(value);
  if (!value->list() && !value->map()) return value;
  if (depth_ >= kMaximumDepth) return refuse(value->place, "the value becomes nested too deeply");
  ++depth_;
  auto replaced = value->list() ? replace_list(*value) : replace_map(*value);
  --depth_;
  return replaced;
}

References::Result References::open_vault(const Value& value) {
  auto plain = vault_->open(*value.text());
  if (!plain) {
    if (!plain.error().where) plain.error().where = value.place.position();
    return std::unexpected(plain.error());
  }
  return std::make_shared<const Value>(Value{.data = *std::move(plain), .place = value.place});
}

References::Result References::replace_text(const Value& value) {
  const auto pieces = split(value);
  if (!pieces) return std::unexpected(pieces.error());
  if (pieces->size() == 1 && pieces->front().reference) {
    const auto target = follow(pieces->front().text, value.place);
    if (!target) return target;
    Value copy = **target;
    copy.place = value.place;
    return std::make_shared<const Value>(std::move(copy));
  }
  std::string text;
  for (const Piece& piece : *pieces) {
    const auto target = piece.reference ? follow(piece.text, value.place) : Result(nullptr);
    if (!target) return target;
    const auto part = *target ? text_within(**target) : std::optional(piece.text);
    if (!part)
      return refuse(value.place, fmt::format("{} is {}, which cannot be inserted into text",
                                             piece.text, settings::kind_name(**target)));
    text += *part;
    if (text.size() > kMaximumText) return refuse(value.place, "the text becomes too long");
  }
  return std::make_shared<const Value>(Value{.data = std::move(text), .place = value.place});
}

References::Result References::replace_list(const Value& value) {
  Value copy{.place = value.place};
  Value::List list;
  for (const auto& item : *value.list()) {
    auto replaced = replace(item);
    if (!replaced) return replaced;
    copy.weight += (*replaced)->weight;
    list.push_back(*std::move(replaced));
    if (copy.weight > kMaximumWeight) return refuse(value.place, "the value becomes too large");
  }
  copy.data = std::move(list);
  return std::make_shared<const Value>(std::move(copy));
}

References::Result References::replace_map(const Value& value) {
  Value copy{.place = value.place};
  Value::Map map;
  for (const auto& entry : *value.map()) {
    auto replaced = replace(entry.value);
    if (!replaced) return replaced;
    copy.weight += (*replaced)->weight;
    map.push_back({entry.key, entry.place, *std::move(replaced)});
    if (copy.weight > kMaximumWeight) return refuse(value.place, "the value becomes too large");
  }
  copy.data = std::move(map);
  return std::make_shared<const Value>(std::move(copy));
}

}  // namespace pgmahout::inventory
