#include <array>
#include <iostream>
#include <string_view>

#include "model/exit_code.hpp"
#include "programs.hpp"

namespace {

using namespace pgmahout;

struct Program {
  std::string_view name;
  int (*run)(int argc, char** argv);
};

constexpr std::array<Program, 11> kPrograms{{{"failover", run_failover},
                                             {"follow_primary", run_follow_primary},
                                             {"escalation", run_escalation},
                                             {"de_escalation", run_de_escalation},
                                             {"recovery_1st_stage", run_recovery_1st_stage},
                                             {"pgpool_remote_start", run_pgpool_remote_start},
                                             {"node", run_node},
                                             {"guard", run_guard},
                                             {"backup", run_backup},
                                             {"metrics", run_metrics},
                                             {"wake_clients", run_wake_clients}}};

}  // namespace

// One binary under several names: the programs share nearly all their code, and running one keeps
// the others in memory.
int main(int argc, char** argv) {
  const std::string_view path = argc > 0 ? argv[0] : "";
  const auto name = path.substr(path.rfind('/') + 1);
  for (const auto& program : kPrograms)
    if (program.name == name) return program.run(argc, argv);
  std::cerr << "pgmahout: this program must be called by one of these names:";
  for (const auto& program : kPrograms) std::cerr << ' ' << program.name;
  std::cerr << '\n';
  return model::to_int(model::ExitCode::usage);
}
