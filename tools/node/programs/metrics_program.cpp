#include <ctime>
#include <filesystem>
#include <fstream>
#include <string>

#include "node/act/poll_until_stopped.hpp"
#include "node/act/process/tool.hpp"
#include "node/act/self_check/metrics_source.hpp"
#include "node/report/node_metrics.hpp"
#include "programs.hpp"

namespace pgmahout {

namespace {

namespace fs = std::filesystem;

constexpr ports::Duration kWriteInterval{5000};
// Each poll costs every node an SSH login.
constexpr ports::Duration kClusterStatusInterval{60000};

// node_exporter reads only *.prom, so it never sees the half-written file.
bool replace(const fs::path& path, const std::string& text) {
  const fs::path beside = path.string() + ".new";
  std::ofstream file(beside, std::ios::trunc);
  file << text;
  file.close();
  std::error_code failure;
  if (file) fs::rename(beside, path, failure);
  return file && !failure;
}

struct Writer {
  act::MetricsSource& source;
  const act::Context& context;
  bool was_logged = false;

  void poll() {
    const fs::path path = context.layout.metrics_directory + "/pgmahout.prom";
    auto values = source.gather();
    values.at = std::time(nullptr);
    const bool is_written = replace(path, report::node_metrics(values));
    if (!is_written && !was_logged)
      context.log.error("cannot write {}: Prometheus gets no metrics from this node",
                        path.string());
    was_logged = !is_written;
  }
};

struct ClusterStatusPoll {
  act::MetricsSource& source;
  void poll() { source.poll_all_nodes(); }
};

model::Result<void> write_metrics(const act::Context& context,
                                  const std::vector<std::string>& /*arguments*/) {
  act::MetricsSource source(context);
  Writer writer{source, context};
  ClusterStatusPoll all{source};
  context.runner.run(
      {[&] { act::poll_until_stopped(writer, context.deadline, kWriteInterval); },
       [&] { act::poll_until_stopped(all, context.deadline, kClusterStatusInterval); }});
  return {};
}

}  // namespace

int run_metrics(int argc, char** argv) {
  constexpr std::chrono::hours kYears{24 * 365 * 20};
  return act::run_tool({.name = "metrics", .deadline = kYears, .body = write_metrics}, argc, argv);
}

}  // namespace pgmahout
