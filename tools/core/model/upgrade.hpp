#pragma once

#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace pgmahout::model {

/// The name of the record in the state directory of every node.
inline constexpr const char* kUpgradeRecord = "upgrade.json";

/// Topics of a node's report. They come from the record, so they outlast a reboot.
inline constexpr const char* kUpgradeTrouble = "upgrade";
inline constexpr const char* kSwitchTrouble = "upgrade-switch";
inline constexpr const char* kStalledTrouble = "upgrade-stalled";

/// A step that begins so is repeated when the command ends.
inline constexpr std::string_view kNoteStep = "note: ";

enum class UpgradeStage : std::uint8_t {
  preparing,
  prepared,   ///< the nodes have the packages and the files of both versions
  built,      ///< both versions have data
  switching,  ///< a switch is at work, or was cut off
};

/// An upgrade to another major version, from its preparation until it is finished or cancelled.
struct UpgradeRecord {
  int serial = 0;  ///< of differing records the highest holds
  int from = 0;
  int to = 0;
  int serving = 0;  ///< the version that clients get; a switch takes effect when this changes
  int leaving = 0;  ///< the version that served when the last switch began
  std::uint16_t port = 0;  ///< of the version that does not serve
  bool online = false;
  bool links = false;  ///< offline, the nodes convert copies that they have made beforehand
  bool may_lose_slots = false;  ///< offline, logical slots with unread changes are given up
  UpgradeStage stage = UpgradeStage::preparing;
  std::string data_directory;  ///< of the new version
  std::string archive_directory;
  std::string primary;     ///< the node with the primary of the version that does not serve
  std::string lost;        ///< a node that the user has given up in a switch; it gets no orders
  std::string since;       ///< of the last switch
  std::string checkpoint;  ///< the old primary's last one, which the copies must reach
  std::int64_t transaction = 0;  ///< the serving version's next transaction id at that time

  [[nodiscard]] int other() const { return serving == from ? to : from; }
  [[nodiscard]] bool is_switched() const { return serving == to; }
  [[nodiscard]] bool has_lost_primary() const { return !lost.empty() && lost == primary; }
};

[[nodiscard]] nlohmann::json to_json(const UpgradeRecord& record);

/// Nothing if it is no such record.
[[nodiscard]] std::optional<UpgradeRecord> parse_upgrade_record(const nlohmann::json& object);

/// One node's answer about an upgrade.
struct UpgradeFacts {
  std::optional<UpgradeRecord> record;
  int serving = 0;
  std::string data_directory;  ///< of the serving version
  std::string archive_directory;
  std::int64_t transaction = 0;  ///< the next id; 0: its server does not answer
  /// The following come from a check. Obstacles are listed by the id of their precondition.
  std::map<std::string, std::vector<std::string>> obstacles;
  std::vector<std::string> packages;  ///< of extensions, for the new version
  std::vector<std::string> notes;     ///< for the user; they refuse nothing
  std::int64_t bytes = 0;
  std::int64_t unlogged_bytes = 0;
  std::int64_t databases = 0;
  std::int64_t relations = 0;
};

[[nodiscard]] nlohmann::json to_json(const UpgradeFacts& facts);

/// Nothing if a field has the wrong type.
[[nodiscard]] std::optional<UpgradeFacts> parse_upgrade_facts(const nlohmann::json& object);

}  // namespace pgmahout::model
