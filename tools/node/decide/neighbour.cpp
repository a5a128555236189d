#include "node/decide/neighbour.hpp"

namespace pgmahout::decide {

NeighbourStep neighbour_step(const Neighbour& neighbour, std::int64_t patience_ms) {
  if (!neighbour.heard) return NeighbourStep::none;
  const bool silent = neighbour.silent_ms >= patience_ms;
  if (neighbour.reported_lost) return silent ? NeighbourStep::none : NeighbourStep::found;
  return silent ? NeighbourStep::make_sure : NeighbourStep::none;
}

}  // namespace pgmahout::decide
