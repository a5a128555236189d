#pragma once

#include <nlohmann/json.hpp>

#include "model/patroni_state.hpp"
#include "model/pgpool_view.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act::patroni {

/// A key of this cluster in etcd, read with a quorum.
struct Key {
  std::string value;  ///< empty: there is no such key
  std::string lease;
  std::string term;            ///< etcd's Raft term
  std::string revision = "0";  ///< of its last change
};

/// Posts to that path of etcd's JSON API. Tries this node's member first, then the others.
[[nodiscard]] model::Result<nlohmann::json> ask_etcd(const Context& context,
                                                     const std::string& path,
                                                     const nlohmann::json& request);

/// Reads "leader", "sync" or "config". Errors: this node reaches no quorum.
[[nodiscard]] model::Result<Key> read_key(const Context& context, const std::string& name);

/// pgmahout's own key next to Patroni's. It holds a decide::Line.
inline constexpr const char* kLineKey = "pgmahout_line";

/// Replaces the value. Fails if the key has changed since it was read.
[[nodiscard]] model::Result<void> replace_key(const Context& context, const std::string& name,
                                              const Key& read, const std::string& value);

/// Writes the value. Fails unless this node holds the leader key at that moment.
[[nodiscard]] model::Result<void> write_key_as_leader(const Context& context,
                                                      const std::string& name,
                                                      const std::string& value);

[[nodiscard]] model::Result<void> write_key(const Context& context, const std::string& name,
                                            const std::string& value);

[[nodiscard]] model::Result<void> delete_key(const Context& context, const std::string& name);

/// An integer field of an etcd answer, which encodes integers as strings; 0 if missing.
[[nodiscard]] std::int64_t etcd_number(const nlohmann::json& object, const char* name);

/// Calls the REST API of the local Patroni. A body that is not JSON is returned as a string.
[[nodiscard]] model::Result<nlohmann::json> ask_patroni(const Context& context,
                                                        const std::string& method,
                                                        const std::string& path,
                                                        const nlohmann::json& request = {});

/// Whether etcd has a quorum, and which node holds the leader key. Errors: no member lets this node
/// in, as with a wrong certificate.
[[nodiscard]] model::Result<model::WatchdogView> ask_leadership(const Context& context);

/// The members as this node's Patroni sees them.
[[nodiscard]] model::Result<model::BackendViews> ask_members(const Context& context);

/// The state of the local etcd member.
[[nodiscard]] model::Result<model::EtcdState> inspect_etcd(const Context& context);

}  // namespace pgmahout::act::patroni
