#pragma once

#include "model/two_sites.hpp"
#include "observe/json_codec.hpp"

namespace pgmahout::model {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(SiteRecord, is_down, is_leaving, change, takeover, taken)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(NodeWal, cluster, history, end)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(SiteServer, address, reach, replayed, writes, has_standbys,
                                   is_follower, sender)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(SiteAnswer, record, reach, runs, writes)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(SiteNote, record, writer, other_follows,
                                                is_streaming, behind_bytes, behind_ms, obstacle,
                                                has_other_access)

}  // namespace pgmahout::model
