#pragma once

#include <functional>
#include <string>
#include <vector>

#include "../diagnosed.hpp"

/// One fault, the only diagnosis that it must cause, and that diagnosis's consequences.
struct Broken {
  std::string id;
  std::string node;
  std::function<void(Diagnosed&)> act;
  std::vector<std::string> follows;
};

/// Faults of machines, servers and the primary role.
[[nodiscard]] std::vector<Broken> broken_servers();
/// Faults that people cause in a database in use.
[[nodiscard]] std::vector<Broken> broken_in_use();
/// Replication, Pgpool-II and the rest.
[[nodiscard]] std::vector<Broken> broken_replication();
[[nodiscard]] std::vector<Broken> broken_services();
[[nodiscard]] std::vector<Broken> broken_between_sites();
