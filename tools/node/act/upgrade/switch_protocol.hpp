#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "model/control_data.hpp"
#include "node/act/upgrade/upgrade_record.hpp"

// This protocol decides which version may write. No node starts the other version before all are
// fenced and stopped, and have recorded the change. So the two versions never serve together,
// wherever a run is cut off. Three interfaces do the work, so the simulation runs this code too.
namespace pgmahout::act::upgrade {

/// Gives the orders of node_steps.hpp, on the node with the primary, or on any if that one is lost.
class Crew {
 public:
  explicit Crew(Record record) : record_(std::move(record)) {}
  virtual ~Crew() = default;

  /// A change takes effect with the next step.
  [[nodiscard]] Record& record() { return record_; }

  /// Each of these waits for all of its nodes, and returns the first error. A lost node gets no
  /// order.
  [[nodiscard]] Done on_self(std::string_view step);
  [[nodiscard]] Done on_peers(std::string_view step) { return order(Whom::peers, step); }
  [[nodiscard]] Done on_all(std::string_view step);

 protected:
  enum class Whom : std::uint8_t { self, peers, all };

  [[nodiscard]] virtual Done order(Whom whom, std::string_view step) = 0;

 private:
  Record record_;
};

/// A node that takes a step. It has stored the record.
class SwitchedNode {
 public:
  virtual ~SwitchedNode() = default;

  [[nodiscard]] virtual bool leads() const = 0;
  /// The version whose files are in place.
  [[nodiscard]] virtual int installed() const = 0;
  [[nodiscard]] virtual model::Result<bool> was_standby() = 0;
  /// It is fenced for this switch, or is down without any fence.
  [[nodiscard]] virtual bool awaits_start() = 0;
  [[nodiscard]] virtual Done fence() = 0;
  [[nodiscard]] virtual Done stop_both() = 0;
  /// Puts the files, the settings and the role in place that the record names.
  [[nodiscard]] virtual Done install() = 0;
  [[nodiscard]] virtual Done unfence_and_start() = 0;
};

[[nodiscard]] Done halt(SwitchedNode& node, const Record& record);
[[nodiscard]] Done align(SwitchedNode& node, const Record& record);
[[nodiscard]] Done serve(SwitchedNode& node, const Record& record);

/// A node's data, running or not.
struct Lineage {
  std::optional<model::SystemIdentifier> cluster;
  model::Timeline timeline;
};

/// The work of the node that leads a switch. It concerns the version that the record names.
class SwitchWork {
 public:
  virtual ~SwitchWork() = default;

  virtual void tell(const std::string& step) = 0;
  [[nodiscard]] virtual std::string now() = 0;
  /// Refused unless this node is the only primary.
  [[nodiscard]] virtual Done check_leads() = 0;
  [[nodiscard]] virtual bool has_writer() = 0;
  [[nodiscard]] virtual model::Result<model::ControlData> own_data() = 0;
  /// By name; nothing for a node that does not answer.
  [[nodiscard]] virtual std::map<std::string, std::optional<Lineage>> peers_data() = 0;

  /// The last work while clients write.
  [[nodiscard]] virtual Done approach() = 0;
  [[nodiscard]] virtual Done with_clients_held(const std::function<Done()>& change) = 0;
  /// Online: ends all writes, and waits until the other version has them on every node.
  [[nodiscard]] virtual Done hand_over() = 0;
  [[nodiscard]] virtual Done check_nothing_followed() = 0;
  /// Offline: gives every node the new version of the stopped primary's data.
  [[nodiscard]] virtual Done convert() = 0;

  [[nodiscard]] virtual Done forget_leaders() = 0;
  /// Waits until this node accepts writes and the others stream from it.
  [[nodiscard]] virtual Done await_service() = 0;
  [[nodiscard]] virtual Done await_manager() = 0;
  /// The slower steps, when automatic failover is on again.
  [[nodiscard]] virtual Done conclude() = 0;
};

/// Makes the other version serve on all nodes, with `self` as primary. A failure before the record
/// brings the former version back. Kind incomplete: it needs run_recovery().
[[nodiscard]] Done run_switch(const std::string& self, Crew& crew, SwitchWork& work);

/// After a switch that was cut off: starts the version that the record names. If its primary is
/// lost, the other nodes start as standbys, and a failover follows.
[[nodiscard]] Done run_recovery(Crew& crew, SwitchWork& work);

}  // namespace pgmahout::act::upgrade
