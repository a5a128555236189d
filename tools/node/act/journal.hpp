#pragma once

#include <nlohmann/json.hpp>
#include <string>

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

}  // namespace pgmahout::act
