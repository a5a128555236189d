#include "model/node_report.hpp"

namespace pgmahout::model {

Error not_asked() { return {.kind = ErrorKind::no_answer, .what = "not queried"}; }

}  // namespace pgmahout::model
