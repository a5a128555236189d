#pragma once

#include <cstdint>

#include "ports/agent/message.hpp"

namespace pgmahout::agent {

/// Where a restore ends.
struct RecoveryTarget {
  std::string by;  ///< latest, time, name or lsn
  std::string target;
  std::string marked;                   ///< the position of that restore point; empty: unknown
  std::optional<std::string> timeline;  ///< to follow; none: the present one

  static constexpr auto kFields = std::tuple{MessageField{"by", &RecoveryTarget::by},
                                             MessageField{"target", &RecoveryTarget::target},
                                             MessageField{"marked", &RecoveryTarget::marked},
                                             MessageField{"timeline", &RecoveryTarget::timeline}};
};

/// The repository of a copy's original; none: the cluster's own. Secret.
struct SourceOptions {
  std::optional<std::string> source;  ///< the text of pgBackRest's options
  std::optional<std::string> source_ca;

  static constexpr auto kFields = std::tuple{MessageField{"source", &SourceOptions::source},
                                             MessageField{"source_ca", &SourceOptions::source_ca}};
};

/// A restore into a private server.
struct PrivateRequest : RecoveryTarget {
  std::string primary;  ///< empty: none runs
  std::string lost;     ///< another cluster's system identifier; empty: this cluster

  static constexpr auto kFields = std::tuple_cat(
      RecoveryTarget::kFields, std::tuple{MessageField{"primary", &PrivateRequest::primary},
                                          MessageField{"lost", &PrivateRequest::lost}});
};

struct AsideRequest : PrivateRequest {
  std::string directory;

  static constexpr std::string_view kOperation = "restore-aside";
  static constexpr auto kFields = std::tuple_cat(
      PrivateRequest::kFields, std::tuple{MessageField{"directory", &AsideRequest::directory}});
};

struct AsideAnswer {
  std::string directory;
  std::string last_commit;
  std::string pg_ctl = "pg_ctl";

  static constexpr auto kFields = std::tuple{MessageField{"directory", &AsideAnswer::directory},
                                             MessageField{"last_commit", &AsideAnswer::last_commit},
                                             MessageField{"pg_ctl", &AsideAnswer::pg_ctl}};
};

/// The dump comes as progress, in lines.
struct DumpRequest : PrivateRequest {
  std::string database;
  std::string tables;  ///< one pattern a line; empty: all

  static constexpr std::string_view kOperation = "restore-dump";
  static constexpr auto kFields = std::tuple_cat(
      PrivateRequest::kFields, std::tuple{MessageField{"database", &DumpRequest::database},
                                          MessageField{"tables", &DumpRequest::tables}});
};

/// An earlier table comes into the live database, under another name.
struct TableRequest : PrivateRequest {
  std::string database;
  std::string table;  ///< as SQL names it
  std::string name;   ///< of the new table, as it is

  static constexpr std::string_view kOperation = "restore-table";
  static constexpr auto kFields = std::tuple_cat(
      PrivateRequest::kFields, std::tuple{MessageField{"database", &TableRequest::database},
                                          MessageField{"table", &TableRequest::table},
                                          MessageField{"name", &TableRequest::name}});
};

struct TableAnswer {
  std::string made;  ///< "public.old has 3 rows, and belongs to app"
  std::string last_commit;

  static constexpr auto kFields =
      std::tuple{MessageField{"made", &TableAnswer::made},
                 MessageField{"last_commit", &TableAnswer::last_commit}};
};

/// The answer to a dump or a preparation.
struct RestoredAnswer {
  std::string last_commit;  ///< its time; empty: unknown

  static constexpr auto kFields =
      std::tuple{MessageField{"last_commit", &RestoredAnswer::last_commit}};
};

struct TestRestoreRequest {
  std::string primary;

  static constexpr std::string_view kOperation = "restore-try";
  static constexpr auto kFields = std::tuple{MessageField{"primary", &TestRestoreRequest::primary}};
};

struct TestRestoreAnswer {
  std::string moment;
  int seconds = 0;
  std::string wrong;  ///< empty: it succeeded

  static constexpr auto kFields = std::tuple{MessageField{"moment", &TestRestoreAnswer::moment},
                                             MessageField{"seconds", &TestRestoreAnswer::seconds},
                                             MessageField{"wrong", &TestRestoreAnswer::wrong}};
};

/// A restore of the whole cluster. The fields are those of act::cluster_restore::Order.
struct PlanRequest : RecoveryTarget, SourceOptions {
  std::string cluster;  ///< empty: this node's
  std::string primary;
  std::string moment;
  std::optional<nlohmann::json> replaced;
  std::optional<bool> may_lose;
  std::optional<nlohmann::json> verifiers;  ///< by role

  static constexpr std::string_view kOperation = "restore-plan";
  static constexpr auto kFields =
      std::tuple_cat(RecoveryTarget::kFields, SourceOptions::kFields,
                     std::tuple{MessageField{"cluster", &PlanRequest::cluster},
                                MessageField{"primary", &PlanRequest::primary},
                                MessageField{"moment", &PlanRequest::moment},
                                MessageField{"replaced", &PlanRequest::replaced},
                                MessageField{"may_lose", &PlanRequest::may_lose},
                                MessageField{"verifiers", &PlanRequest::verifiers}});
};

struct PlanAnswer {
  std::string backup;
  std::uint64_t bytes = 0;
  std::uint32_t timeline = 0;
  std::string no_undo;  ///< why the present data could not come back; empty: they could
  std::optional<std::string>
      marked;  ///< the restore point's position, if the node had to look for it

  static constexpr auto kFields = std::tuple{
      MessageField{"backup", &PlanAnswer::backup}, MessageField{"bytes", &PlanAnswer::bytes},
      MessageField{"timeline", &PlanAnswer::timeline},
      MessageField{"no_undo", &PlanAnswer::no_undo}, MessageField{"marked", &PlanAnswer::marked}};
};

struct PrepareRequest : PlanRequest {
  static constexpr std::string_view kOperation = "restore-prepare";
};

struct LeadRequest {
  std::string from;  ///< the present primary; empty: none
  std::string moment;

  static constexpr std::string_view kOperation = "restore-lead";
  static constexpr auto kFields = std::tuple{MessageField{"from", &LeadRequest::from},
                                             MessageField{"moment", &LeadRequest::moment}};
};

struct GiveUpRequest {
  std::string primary;

  static constexpr std::string_view kOperation = "restore-give-up";
  static constexpr auto kFields = std::tuple{MessageField{"primary", &GiveUpRequest::primary}};
};

}  // namespace pgmahout::agent
