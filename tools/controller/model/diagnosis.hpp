#pragma once

#include <string>
#include <vector>

#include "model/cluster_status.hpp"
#include "model/exit_code.hpp"

namespace pgmahout::model {

/// A side effect of a diagnosed problem. It needs no repair of its own.
struct Consequence {
  std::string id;
  std::string node;  ///< empty: the whole cluster
  std::string what;
};

/// One problem, with its evidence and its remedy.
struct Diagnosis {
  std::string id;  ///< stable, "replication.slot_missing"
  Severity severity = Severity::warning;
  std::string node;  ///< empty: the whole cluster
  std::string what;
  std::vector<std::string> evidence;  ///< what was seen, one fact a line
  std::string why;                    ///< its effect on the cluster
  std::string next;                   ///< the next command, or which service repairs it
  std::vector<Consequence> follows;
};

/// A snapshot of a cluster's problems.
struct Diagnoses {
  std::string cluster;
  std::string about;                ///< the one node that was asked about; empty: all
  std::vector<std::string> silent;  ///< nodes that gave no evidence
  std::vector<std::string> unseen;  ///< what could not be checked, and why
  bool all_silent = false;          ///< the cluster's state is unknown
  std::vector<Diagnosis> found;     ///< the worst first
};

/// 0: no problem; 1: a problem was found; 7: no node answers.
[[nodiscard]] ExitCode exit_code(const Diagnoses& diagnoses);

}  // namespace pgmahout::model
