#include "model/upgrade.hpp"

#include <algorithm>
#include <array>
#include <string_view>

#include "model/json.hpp"

namespace pgmahout::model {

namespace {

constexpr std::array<std::string_view, 4> kUpgradeStages{"preparing", "prepared", "built",
                                                         "switching"};

void for_each_recorded(auto& record, const auto& visit) {
  visit("serial", record.serial);
  visit("from", record.from);
  visit("to", record.to);
  visit("serving", record.serving);
  visit("leaving", record.leaving);
  visit("port", record.port);
  visit("online", record.online);
  visit("links", record.links);
  visit("may_lose_slots", record.may_lose_slots);
  visit("data_directory", record.data_directory);
  visit("archive_directory", record.archive_directory);
  visit("primary", record.primary);
  visit("lost", record.lost);
  visit("since", record.since);
  visit("checkpoint", record.checkpoint);
  visit("transaction", record.transaction);
}

void for_each_upgrade_fact(auto& facts, const auto& visit) {
  visit("serving", facts.serving);
  visit("data_directory", facts.data_directory);
  visit("archive_directory", facts.archive_directory);
  visit("transaction", facts.transaction);
  visit("obstacles", facts.obstacles);
  visit("packages", facts.packages);
  visit("bytes", facts.bytes);
  visit("databases", facts.databases);
  visit("relations", facts.relations);
  visit("notes", facts.notes);
  visit("unlogged_bytes", facts.unlogged_bytes);
}

}  // namespace

nlohmann::json to_json(const UpgradeRecord& record) {
  nlohmann::json object{{"stage", kUpgradeStages.at(static_cast<std::size_t>(record.stage))}};
  for_each_recorded(record, [&](const char* name, const auto& value) { object[name] = value; });
  return object;
}

std::optional<UpgradeRecord> parse_upgrade_record(const nlohmann::json& object) {
  UpgradeRecord record;
  for_each_recorded(record,
                    [&](const char* name, auto& value) { value = field(object, name, value); });
  const auto* stage = std::ranges::find(kUpgradeStages, field<std::string>(object, "stage", ""));
  // With equal versions, the end of an upgrade would remove the data in use.
  if (stage == kUpgradeStages.end() || record.from <= 0 || record.to <= record.from ||
      (record.serving != record.from && record.serving != record.to))
    return std::nullopt;
  record.stage = static_cast<UpgradeStage>(stage - kUpgradeStages.begin());
  return record;
}

nlohmann::json to_json(const UpgradeFacts& facts) {
  nlohmann::json object{{"record", facts.record ? to_json(*facts.record) : nlohmann::json()}};
  for_each_upgrade_fact(facts, [&](const char* name, const auto& value) { object[name] = value; });
  return object;
}

std::optional<UpgradeFacts> parse_upgrade_facts(const nlohmann::json& object) {
  try {
    UpgradeFacts facts{.record = parse_upgrade_record(object.at("record"))};
    for_each_upgrade_fact(
        facts, [&](const char* name, auto& value) { value = object.value(name, value); });
    return facts;
  } catch (const nlohmann::json::exception&) {
    return std::nullopt;
  }
}

}  // namespace pgmahout::model
