#pragma once

#include <nlohmann/json.hpp>

#include "act/context.hpp"
#include "model/patroni_state.hpp"
#include "model/pgpool_view.hpp"

namespace pgmahout::act::patroni {

/// A key of this cluster in etcd, as a quorum knows it.
struct Key {
  std::string value;  ///< empty: there is no such key
  std::string lease;
  std::string term;            ///< of etcd's own leader
  std::string revision = "0";  ///< of its last change
};

/// Posts to that path of etcd's JSON API. Tries this node's member first, then the others.
[[nodiscard]] model::Result<nlohmann::json> ask_etcd(const Context& context,
                                                     const std::string& path,
                                                     const nlohmann::json& request);

/// Reads "leader", "sync" or "config". Errors: this node reaches no quorum.
[[nodiscard]] model::Result<Key> read_key(const Context& context, const std::string& name);

/// Our own key beside Patroni's: a decide::Line.
inline constexpr const char* kLineKey = "pgmahout_line";

/// Replaces the value. Errors: also when somebody has changed the key since it was read.
[[nodiscard]] model::Result<void> replace_key(const Context& context, const std::string& name,
                                              const Key& read, const std::string& value);

[[nodiscard]] model::Result<void> write_key(const Context& context, const std::string& name,
                                            const std::string& value);

[[nodiscard]] model::Result<void> delete_key(const Context& context, const std::string& name);

/// A whole number of etcd's, which writes them as texts; 0 where there is none.
[[nodiscard]] std::int64_t etcd_number(const nlohmann::json& object, const char* name);

/// Asks the REST API of this node's Patroni. An answer that is no JSON comes as a text.
[[nodiscard]] model::Result<nlohmann::json> ask_patroni(const Context& context,
                                                        const std::string& method,
                                                        const std::string& path,
                                                        const nlohmann::json& request = {});

/// The quorum of etcd, and the holder of the leader's key.
[[nodiscard]] model::Result<model::WatchdogView> ask_leadership(const Context& context);

/// The members as this node's Patroni sees them.
[[nodiscard]] model::Result<model::Beliefs> ask_members(const Context& context);

/// The member of etcd on this node.
[[nodiscard]] model::Result<model::EtcdState> inspect_etcd(const Context& context);

}  // namespace pgmahout::act::patroni
