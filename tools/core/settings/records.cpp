#include "settings/records.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cctype>

#include "settings/encodings.hpp"
#include "settings/nearest.hpp"
#include "settings/scalars.hpp"

namespace pgmahout::settings {

namespace {

using Names = std::span<const std::string_view>;

// Reads the fields of one mapping and collects what is wrong with them.
class Record {
 public:
  Record(const Value::Map& map, const Place& place, Complaints& complaints)
      : map_(&map), place_(&place), complaints_(&complaints) {}

  void allow(Names names) {
    for (const Entry& entry : *map_) {
      if (std::ranges::contains(names, entry.key)) continue;
      const std::string near = nearest(entry.key, names);
      // The field is not named: YAML parses the text after a comma in a password as a field.
      complaints_->push_back({entry.place, "has an unknown field",
                              near.empty() ? fmt::format("known fields: {}", fmt::join(names, ", "))
                                           : fmt::format("did you mean {}?", near)});
    }
  }

  std::string text(std::string_view name) {
    const ValuePtr value = find(*map_, name);
    if (!value || value->is_null()) return {};
    refuse_respelled(*value, name);
    const auto text = as_text(*value);
    if (text && form::kAnything.fits(*text)) return *text;
    complaints_->push_back(
        {value->place, fmt::format("{} must be {}", name, form::kAnything.expected), {}});
    return {};
  }

  std::string required(std::string_view name) {
    const std::size_t before = complaints_->size();
    std::string value = text(name);
    if (value.empty() && complaints_->size() == before)
      complaints_->push_back({*place_, fmt::format("needs the field {}", name), {}});
    return value;
  }

  std::string role(std::string_view name, bool is_required) {
    std::string value = is_required ? required(name) : text(name);
    if (!value.empty() && !form::kRoleName.fits(value))
      complaints_->push_back(
          {*place_, fmt::format("{} must be {}", name, form::kRoleName.expected), {}});
    return value;
  }

  model::Secret secret(std::string_view name) {
    const ValuePtr value = find(*map_, name);
    if (value && value->text()) return model::Secret(*value->text());
    complaints_->push_back({value ? value->place : *place_,
                            fmt::format("needs the field {} as text in quotes", name),
                            {}});
    return {};
  }

  std::string encoding(std::string_view name) {
    const std::string value = text(name);
    const auto known = encoding_named(value);
    if (value.empty() || known) return std::string(known.value_or(""));
    const std::string near = nearest(value, encodings());
    complain(
        name,
        fmt::format("{} must be an encoding that a database can have, not {}", name, shown(value)),
        near.empty() ? "UTF8 holds the characters of all languages"
                     : fmt::format("did you mean {}?", near));
    return {};
  }

  std::string locale(std::string_view name) {
    std::string value = text(name);
    if (value.empty() || is_locale(value)) return value;
    complain(name, fmt::format("{} must be C, POSIX, or a name with an encoding like de_DE.UTF-8, "
                               "not {}",
                               name, shown(value)));
    return {};
  }

  /// Adds a complaint at the position of the field's value.
  void complain(std::string_view name, std::string what, std::string hint = {}) {
    const ValuePtr value = find(*map_, name);
    complaints_->push_back({value ? value->place : *place_, std::move(what), std::move(hint)});
  }

  std::vector<std::string> words(std::string_view name) {
    const ValuePtr value = find(*map_, name);
    if (!value || value->is_null()) return {};
    if (value->text()) return {*value->text()};
    std::vector<std::string> words;
    if (!value->list())
      complaints_->push_back({value->place, fmt::format("{} must be a list of words", name), {}});
    else
      for (const auto& item : *value->list()) add_word(*item, name, words);
    return words;
  }

 private:
  void refuse_respelled(const Value& value, std::string_view name) {
    if (auto complaint = respelling_of(value)) {
      complaint->what = fmt::format("{} {}", name, complaint->what);
      complaints_->push_back(*std::move(complaint));
    }
  }

  void add_word(const Value& item, std::string_view name, std::vector<std::string>& words) {
    refuse_respelled(item, name);
    const auto word = as_text(item);
    if (word && !word->empty() && form::kAnything.fits(*word)) return words.push_back(*word);
    complaints_->push_back({item.place, fmt::format("{} must be a list of words", name), {}});
  }

  const Value::Map* map_;
  const Place* place_;
  Complaints* complaints_;
};

bool is_parameter_name(const std::string& name) {
  return !name.empty() && std::ranges::all_of(name, [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '_' || c == '.';
  });
}

// PostgreSQL would reject these only after everything else has been created.
void check_contents(const model::Database& database, Record& record) {
  const auto demanded = encoding_of_locale(database.locale);
  if (demanded && !database.encoding.empty() && database.encoding != *demanded &&
      database.encoding != "SQL_ASCII")
    record.complain("encoding",
                    fmt::format("encoding must be {} for the locale {}, not {}", *demanded,
                                database.locale, database.encoding),
                    "remove it: the locale determines the encoding");
  const bool is_copy = !database.template_name.empty() && database.template_name != "template0";
  if (is_copy && (!database.locale.empty() || !database.encoding.empty()))
    record.complain(
        "template",
        fmt::format("template {} gives the database its own locale and encoding",
                    database.template_name),
        "remove the template, or remove locale and encoding: only template0 lets you choose them");
}

}  // namespace

model::HbaRule read_hba_rule(const Value::Map& map, const Place& place, Complaints& complaints) {
  constexpr std::array<std::string_view, 6> kFields{"type",    "database", "user",
                                                    "address", "method",   "options"};
  Record record(map, place, complaints);
  record.allow(kFields);
  return {.type = record.required("type"),
          .database = record.required("database"),
          .user = record.required("user"),
          .address = record.text("address"),
          .method = record.required("method"),
          .options = record.text("options")};
}

model::DatabaseUser read_user(const Value::Map& map, const Place& place, Complaints& complaints) {
  constexpr std::array<std::string_view, 5> kFields{"name", "password", "attributes", "groups",
                                                    "password_hash"};
  Record record(map, place, complaints);
  record.allow(kFields);
  const bool by_hash = find(map, "password_hash") && !find(map, "password");
  return {.name = record.role("name", true),
          .password = by_hash ? model::Secret() : record.secret("password"),
          .attributes = record.words("attributes"),
          .groups = record.words("groups"),
          .password_hash = by_hash ? record.secret("password_hash") : model::Secret()};
}

model::Database read_database(const Value::Map& map, const Place& place, Complaints& complaints) {
  constexpr std::array<std::string_view, 7> kFields{"name",     "owner",   "locale", "encoding",
                                                    "template", "readers", "writers"};
  Record record(map, place, complaints);
  record.allow(kFields);
  model::Database database{.name = record.role("name", true),
                           .owner = record.role("owner", false),
                           .locale = record.locale("locale"),
                           .encoding = record.encoding("encoding"),
                           .template_name = record.role("template", false),
                           .readers = record.words("readers"),
                           .writers = record.words("writers")};
  check_contents(database, record);
  return database;
}

model::Extension read_extension(const Value::Map& map, const Place& place, Complaints& complaints) {
  constexpr std::array<std::string_view, 2> kFields{"name", "database"};
  Record record(map, place, complaints);
  record.allow(kFields);
  return {.name = record.role("name", true), .database = record.role("database", true)};
}

namespace {

// Only for parameters that the server splits at commas, and names that need no quotes.
std::optional<std::string> list_text(const std::string& parameter, const Value::List& items) {
  if (!parameter.ends_with("preload_libraries")) return std::nullopt;
  std::string text;
  for (const auto& item : items) {
    if (!item->text() || item->text()->find_first_of(",\"") != std::string::npos)
      return std::nullopt;
    text += (text.empty() ? "" : ",") + *item->text();
  }
  return text;
}

std::optional<std::string> parameter_text(const Entry& entry) {
  if (const auto* flag = std::get_if<bool>(&entry.value->data)) return *flag ? "on" : "off";
  if (const auto* items = entry.value->list()) return list_text(entry.key, *items);
  return as_text(*entry.value);
}

}  // namespace

model::Parameters read_parameters(const Value& value, Complaints& complaints) {
  model::Parameters parameters;
  if (!value.map()) {
    complaints.push_back(
        {value.place,
         fmt::format("must be a mapping of parameters, it is {}", kind_name(value)),
         {}});
    return parameters;
  }
  for (const Entry& entry : *value.map()) {
    const auto text = parameter_text(entry);
    if (!is_parameter_name(entry.key))
      complaints.push_back({entry.place, "has an invalid parameter name", {}});
    else if (!text || !form::kAnything.fits(*text))
      complaints.push_back({entry.value->place, "must have a plain value for every parameter", {}});
    else
      parameters[entry.key] = *text;
  }
  return parameters;
}

std::optional<Complaint> respelling_of(const Value& value) {
  if (!value.respelled) return std::nullopt;
  return Complaint{value.place,
                   "is text, but YAML reads this as the number " + as_text(value).value_or(""),
                   "put it into quotes; if it is in use as that number, write the number"};
}

}  // namespace pgmahout::settings
