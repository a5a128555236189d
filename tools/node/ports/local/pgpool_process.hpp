#pragma once

#include <functional>

#include "model/layout.hpp"
#include "node/ports/local_pgpool.hpp"

namespace pgmahout::ports::local {

/// Finds Pgpool-II by its pid file. The layout must outlive this object.
class PgpoolProcess : public LocalPgpool {
 public:
  explicit PgpoolProcess(const model::Layout& layout) : layout_(layout) {}

  [[nodiscard]] bool runs() override;
  [[nodiscard]] std::optional<PgpoolStatusFile> noted_nodes() override;
  [[nodiscard]] model::Result<void> end() override;
  int end_pcp_sessions() override;
  int wake_idle_half() override;
  void check_health(int node) override;
  [[nodiscard]] std::optional<int> free_sessions() override;
  void end_comparison() override;

 private:
  void signal_child(int signal, const std::function<bool(int)>& is_meant) const;

  const model::Layout& layout_;
};

}  // namespace pgmahout::ports::local
