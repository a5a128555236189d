#include "model/node_report.hpp"

#include <algorithm>

namespace pgmahout::model {

Error not_asked() { return {.kind = ErrorKind::no_answer, .what = "not queried"}; }

const Trouble* NodeReport::trouble(std::string_view topic) const {
  const auto found = std::ranges::find(troubles, topic, &Trouble::topic);
  return found == troubles.end() ? nullptr : &*found;
}

}  // namespace pgmahout::model
