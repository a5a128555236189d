#include "node/act/local_wal.hpp"

#include <algorithm>

#include "node/observe/data_directory.hpp"

namespace pgmahout::act {

model::TimelineHistory local_history(const Context& context, model::Timeline timeline) {
  const auto text = context.server.data_file("pg_wal/" + history_file_name(timeline));
  const auto history = model::parse_history(timeline, text);
  return history ? *history : model::TimelineHistory{.timeline = timeline};
}

model::Timeline newest_timeline(const Context& context, const model::ControlData& control) {
  return std::max(control.timeline(),
                  observe::newest_timeline_in(context.cluster.postgresql.data_directory));
}

// Right after a promotion the last checkpoint is on the timeline before.
model::Lsn local_wal_end(const Context& context, const model::ControlData& control,
                         const model::TimelineHistory& history) {
  const auto fork = history.ancestors.empty() ? model::Lsn{} : history.ancestors.back().at;
  return context.server.wal_end({history.timeline, std::max(control.checkpoint.lsn, fork)},
                                control.wal_segment_bytes);
}

model::WalPosition newest_wal_end(const Context& context, const model::ControlData& control) {
  const auto timeline = newest_timeline(context, control);
  return {timeline, local_wal_end(context, control, local_history(context, timeline))};
}

}  // namespace pgmahout::act
