#pragma once

#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>

#include "model/node_report.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

/// Records what an operation did, as JSON lines in the node's store: operation, time, step, node
/// and result. It serves people and the cluster's history. An interrupted run resumes from the
/// state that the nodes report, never from the journal.
class Journal {
 public:
  /// The operation's id is made of the time and this node's name.
  Journal(const Context& context, std::string operation);

  /// Appends one line. Errors are only logged: a full disk must not stop a failover.
  void note(nlohmann::json what) const;

  [[nodiscard]] const std::string& id() const { return id_; }

 private:
  const Context& context_;
  std::string operation_;
  std::string id_;
};

constexpr const char* kJournalRecord = "journal.jsonl";

/// The last change of primary that this node recorded or corrected, or nothing.
[[nodiscard]] std::optional<model::ChangeNote> last_change(const Context& context);

/// The last change of primary in a journal's text. Skips torn lines and those of another version.
[[nodiscard]] std::optional<model::ChangeNote> last_change_in(std::string_view journal);

}  // namespace pgmahout::act
