#pragma once

#include <string>
#include <vector>

#include "model/cluster.hpp"
#include "model/error.hpp"
#include "render/template.hpp"

namespace pgmahout::render {

/// A rule whose user and database are already quoted for the file.
struct HbaLine {
  std::string type;
  std::string database;
  std::string user;
  std::string address;  ///< empty for local
  std::string method;
  std::string options;
};

/// The rule as a line of the file.
[[nodiscard]] std::string text_of(const HbaLine& line);

/// Rules under one comment.
struct HbaBlock {
  std::string title;
  std::vector<HbaLine> lines;
};

/// The user's rules, quoted so that keywords keep their meaning. Errors of kind invalid: a field is
/// missing or cannot be written in this format.
[[nodiscard]] model::Result<HbaBlock> user_rules(const std::vector<model::HbaRule>& rules,
                                                 const std::string& settings_key);

/// Adds md5 rules for the roles of which only an MD5 hash is known. The block's SCRAM rules would
/// reject them.
[[nodiscard]] model::Result<HbaBlock> with_hashed_roles(const HbaBlock& block,
                                                        const model::Cluster& cluster);

/// "blocks" for a template: each with title and lines.
[[nodiscard]] TemplateData hba_data(const std::vector<HbaBlock>& blocks);

/// The source addresses of the cluster's own connections, as /32 or /128: the nodes' and the VIP,
/// which a kernel may choose as the source.
[[nodiscard]] std::vector<std::string> cluster_addresses(const model::Cluster& cluster);

/// The networks whose clients may use HAProxy and PgBouncer.
[[nodiscard]] std::vector<std::string> client_networks(const model::Cluster& cluster);

/// The networks from which every role may log in with its password, unless the server was adopted.
[[nodiscard]] std::vector<std::string> password_networks(const model::Cluster& cluster);

/// Rules that admit every role from these networks or hosts.
[[nodiscard]] HbaBlock by_password(const std::vector<std::string>& networks);

/// The lines of pg_hba.conf that judge a client at the server's own port.
[[nodiscard]] model::Result<std::vector<HbaLine>> rules_for_clients(const model::Cluster& cluster);

/// All of pg_hba.conf.
[[nodiscard]] model::Result<std::vector<HbaBlock>> server_rules(const model::Cluster& cluster);

/// 127.0.0.1/32 and ::1/128
[[nodiscard]] const std::vector<std::string>& loopback_addresses();

/// The source address of HAProxy's connections to the local server. Nothing else uses it.
inline constexpr const char* kProxySource = "127.0.0.2";

/// Replaces "host" with "hostssl" if TLS is required. The user's "hostnossl" rules are kept.
[[nodiscard]] std::vector<HbaBlock> encrypted(std::vector<HbaBlock> blocks,
                                              const model::Cluster& cluster);

}  // namespace pgmahout::render
