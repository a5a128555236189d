#include "controller/decide/verify/verify.hpp"

#include <vector>

namespace pgmahout::decide {

std::span<const Rule> verification_rules() {
  static const std::vector<Rule> kAll =
      all_rows({node_checks(), postgresql_checks(), settings_checks(), pgpool_checks(),
                patroni_checks(), failover_checks(), client_checks(), backup_checks()});
  return kAll;
}

model::Verification verify(const Situation& situation) {
  return run_checks(verification_rules(), situation);
}

}  // namespace pgmahout::decide
