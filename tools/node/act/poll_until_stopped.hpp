#pragma once

#include "ports/clock.hpp"

namespace pgmahout::act {

/// Calls part.poll() repeatedly, with a pause in between, until the deadline is over. There is no
/// final call, since its queries would get no answer.
template <typename Part>
void poll_until_stopped(Part& part, const ports::Deadline& deadline, ports::Duration pause) {
  while (!deadline.over()) {
    part.poll();
    deadline.sleep(pause);
  }
}

}  // namespace pgmahout::act
