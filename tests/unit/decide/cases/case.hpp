#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "decide/cases/fields.hpp"
#include "decide/failover_decision.hpp"
#include "node/decide/gate_decision.hpp"
#include "node/decide/isolation.hpp"
#include "node/decide/rejoin_decision.hpp"

namespace cases {

/// cluster.yml: the nodes and the replication settings.
struct Scene {
  std::vector<std::string> nodes;  ///< by id
  model::Replication replication;
  model::Rejoin rejoin = model::Rejoin::clone;
  std::int64_t hearing_age = 0;  ///< how old a standby's word may be, in milliseconds

  [[nodiscard]] int id_of(const std::string& name) const;  ///< -1: none of them
};

/// What a failover has learned between its first observation and its election.
struct Run {
  std::set<int> silent_hosts;
  std::set<int> unfrozen;
  std::set<int> fell_silent;
  std::string just_started;
  bool lost_is_fenced = false;
  bool lost_was_fenced_before = false;
};

/// observation.yml: the reports of the nodes and Pgpool-II, and the facts for the questions.
struct Seen {
  model::Observation nodes;
  std::optional<decide::PgpoolCall> pgpool;
  std::optional<model::WalPosition> stopped_at;  ///< the old primary, in order
  std::optional<Run> run;
  std::optional<decide::GateQuestion> gate;
  std::optional<decide::Contact> contact;
  std::optional<decide::RejoinFacts> rejoin;
};

/// expect.yml: the expected answers; empty: not asked.
struct Expected {
  std::string why;
  std::string failover;
  std::string present;   ///< with failover nothing: who is primary
  bool orderly = false;  ///< with failover replace: the lost one still answers
  bool asks_elect = false;
  std::vector<std::string> elect;  ///< empty: nobody is promoted
  std::vector<std::string> excluded;
  std::string loss;
  std::optional<bool> veto;
  std::string copy_from;
  std::string gate;
  std::optional<bool> may_be_replaced;
  std::string rejoin;
  std::map<std::string, std::vector<std::string>> says;  ///< parts of the reasons, by question
};

struct Case {
  Scene scene;
  Seen seen;
  Expected expected;
};

[[nodiscard]] Scene read_scene(Fields fields);
[[nodiscard]] Seen read_seen(Fields fields, const Scene& scene);
[[nodiscard]] Expected read_expected(Fields fields, const Scene& scene);

/// Throws a Fault when one of the three files is missing, is not understood, or when a question is
/// asked whose facts are missing, or facts are given that no question is about.
[[nodiscard]] Case read_case(const std::filesystem::path& folder);

}  // namespace cases
