#pragma once

#include "node/act/context.hpp"
#include "ports/file_descriptor.hpp"

namespace pgmahout::act::sites {

/// None while this site leads. A record that cannot be read keeps the node down.
[[nodiscard]] std::optional<model::SiteRecord> read_record(const Context& context);

[[nodiscard]] model::Result<void> write_record(const Context& context,
                                               const model::SiteRecord& record);

/// Writes it only if the record is still `before`.
[[nodiscard]] model::Result<void> replace_record(const Context& context,
                                                 const model::SiteRecord& before,
                                                 const model::SiteRecord& after);

/// Error refused while this site does not lead.
[[nodiscard]] model::Result<void> check_site_leads(const Context& context);

enum class SiteLock : std::uint8_t {
  role,    ///< for changing whether the node follows
  server,  ///< for work on the follower's server, which may be a copy of hours; taken second
};

/// Waits for it until the context's deadline.
[[nodiscard]] model::Result<ports::FileDescriptor> take_lock(const Context& context, SiteLock lock);

}  // namespace pgmahout::act::sites
