#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/error.hpp"
#include "model/system_identifier.hpp"
#include "model/wal_position.hpp"

// Two clusters, of which one leads and the other follows. Which is which is state, as the primary
// is. See docs/second-site.md.
namespace pgmahout::model {

/// The settings about the other site.
struct OtherSite {
  std::vector<std::string> addresses;  ///< of its servers; empty: there is no other site
  bool begins_as_follower = false;     ///< of this site, when it is built
  bool is_foreign = false;   ///< another tool runs it, so it neither follows nor holds itself down
  bool is_verified = false;  ///< a foreign one, by kOtherSiteAuthoritiesFile
  std::string authorities;   ///< that file's content, "none", or empty if the user has not said

  [[nodiscard]] bool exists() const { return !addresses.empty(); }
  [[nodiscard]] bool may_follow_us() const { return exists() && !is_foreign; }
};

/// The unit that runs the server of a following node.
inline constexpr const char* kFollowerService = "pgmahout-follower";
/// That server's synchronous_standby_names. No standby has this name, so it acknowledges no commit,
/// whoever promotes it.
inline constexpr const char* kFollowersMark = "pgmahout_follower";
/// Begins its application_name. No node's name has a slash, so it confirms none of their commits.
inline constexpr std::string_view kFollowersPrefix = "follower/";
/// The reason of the pauses and fences of a site that does not lead.
inline constexpr const char* kOtherSiteLeads = "the other site leads";

inline constexpr const char* kSiteRecord = "other_site.json";
/// It keeps the follower's server down while a rewind or a copy is at work.
inline constexpr const char* kFollowerFenceRecord = "follower_fence.json";

/// A node has this record while its site does not lead. Its own server does not start meanwhile.
struct SiteRecord {
  bool is_down = false;     ///< it may have commits that the other site lacks, so it waits
  bool is_leaving = false;  ///< a change of site has counted its WAL, so it joins no primary here
  std::string change;       ///< the only change of site that may promote it; empty: none
  Timeline takeover;        ///< the last takeover that it knows of
  Timeline taken;           ///< the other site may have used the numbers up to this one

  bool operator==(const SiteRecord&) const = default;
};

/// A site that takes over skips so many timeline numbers. The old site may go on failing over, and
/// must not get the same ones. The gap also shows the takeover in every later history.
inline constexpr std::uint32_t kTimelinesSkipped = 20;

/// How far a node's WAL reaches.
struct NodeWal {
  SystemIdentifier cluster;
  TimelineHistory history;
  Lsn end;

  [[nodiscard]] WalPosition position() const { return {history.timeline, end}; }
};

/// A server of either site, as SQL shows it.
struct SiteServer {
  std::string address;
  Result<NodeWal> reach = std::unexpected(Error{});
  Lsn replayed;
  bool writes = false;        ///< it is a primary, and not a follower's server
  bool has_standbys = false;  ///< in its own site
  bool is_follower = false;
  std::string sender;  ///< the address from which it streams; empty: it does not
  // Only for the node that has asked.
  bool refuses_us = false;      ///< it runs, and does not let us ask
  bool counts_anybody = false;  ///< its synchronous_standby_names has "*"
};

/// A node's answer to a step of a change of site.
struct SiteAnswer {
  std::optional<SiteRecord> record;
  std::optional<NodeWal> reach;  ///< none: it has no data
  bool runs = false;
  bool writes = false;
};

/// The topic of a node's trouble: the other site's servers run, and refuse its login.
inline constexpr const char* kRefusedBySiteTrouble = "refused-by-site";

/// What a node reports about the two sites.
struct SiteNote {
  std::optional<SiteRecord> record;
  std::string writer;          ///< the other site's primary; empty: it sees none
  bool other_follows = false;  ///< a server of the other site runs as a follower
  bool is_streaming = false;   ///< this follower, or one of this primary's
  std::optional<std::int64_t> behind_bytes;
  std::optional<std::int64_t> behind_ms;  ///< the follower has all that is older
  std::string obstacle;                   ///< why it does not stream
  bool has_other_access = false;          ///< than the other site's primary
};

}  // namespace pgmahout::model
