#include "controller/render/admission.hpp"

#include <algorithm>

#include "model/stack.hpp"
#include "render/quote.hpp"

namespace pgmahout::render {

namespace {

using model::ConnectedClient;
using At = ConnectedClient::At;

bool is_named(const std::string& part, const std::string& name) {
  return part == quote_hba(name) || part == "\"" + name + "\"";
}

bool is_group(const std::string& part, const std::vector<std::string>& groups) {
  return std::ranges::any_of(groups,
                             [&](const std::string& group) { return is_named(part, group); });
}

bool fits_connection(const HbaLine& line, const ConnectedClient& client) {
  if (line.type == "local" || client.address.empty())
    return line.type == "local" && client.address.empty();
  const bool encrypts = client.encrypts.value_or(false);
  if (line.type == (encrypts ? "hostnossl" : "hostssl") || line.type == "hostgssenc") return false;
  const auto address = address_field(line.address);
  return address.is_pattern ? line.method != "reject"
                            : address.covers(address_field(client.address));
}

bool fits_names(const HbaLine& line, const ConnectedClient& client,
                const std::vector<std::string>& groups) {
  const auto is_open = [&](const std::string& part) {
    return part == "all" ||
           (line.method != "reject" &&
            (part.starts_with('@') || part.starts_with('/') || part.starts_with("\"/")));
  };
  const auto is_database = [&](const std::string& part) {
    if (client.database.empty()) return part == "replication";
    if (part == "samerole" || part == "samegroup")
      return std::ranges::contains(groups, client.database);
    return is_open(part) ||
           (part == "sameuser" ? client.user == client.database : is_named(part, client.database));
  };
  const auto is_user = [&](const std::string& part) {
    return is_open(part) ||
           (part.starts_with('+') ? is_group(part.substr(1), groups) : is_named(part, client.user));
  };
  return std::ranges::any_of(hba_field_parts(line.database), is_database) &&
         std::ranges::any_of(hba_field_parts(line.user), is_user);
}

std::string first_method(const std::vector<HbaLine>& lines, const ConnectedClient& client,
                         const std::vector<std::string>& groups) {
  for (const auto& line : lines) {
    if (!fits_connection(line, client) || !fits_names(line, client, groups)) continue;
    if (line.method == "reject") return "";
    if (Access{.method = line.method, .options = line.options}.asks_only_for_password())
      return "password";
    return line.method + (line.options.contains("clientcert") ? " with a certificate" : "");
  }
  return "";
}

}  // namespace

Admission::Admission(model::Cluster cluster) : cluster_(std::move(cluster)) {
  for (const auto& block : server_rules(cluster_).value_or(std::vector<HbaBlock>{}))
    server_.append_range(block.lines);
  const auto clients = access_list(rules_for_clients(cluster_).value_or(std::vector<HbaLine>{}));
  if (cluster_.proxy.wanted) proxy_ = behind_proxy(cluster_, clients);
  if (cluster_.pooler.wanted) {
    auto nodes = cluster_addresses(cluster_);
    nodes.append_range(loopback_addresses());
    pooler_ = encrypted({by_password(nodes)}, cluster_).front().lines;
    pooler_.append_range(lines_of(at_pooler(cluster_, clients).value_or(AccessList{})));
  }
  if (model::applies(model::Stack::pgpool, cluster_))
    pgpool_ = lines_of(at_pgpool(cluster_, clients).value_or(AccessList{}));
}

std::uint16_t Admission::port_of(const ConnectedClient& client) const {
  if (client.address == kProxySource) return 0;
  const std::array ports{cluster_.postgresql.port, cluster_.proxy.write_port,
                         cluster_.proxy.read_port, cluster_.pooler.port, cluster_.pgpool.port};
  return ports.at(std::to_underlying(client.at));
}

std::string Admission::method_for(const ConnectedClient& client,
                                  const std::vector<std::string>& groups) const {
  if (client.encrypts.value_or(false) && cluster_.tls.mode == model::TlsMode::off) return "";
  const auto& pooler = cluster_.pooler;
  switch (client.at) {
    case At::server:
      return client.address == kProxySource && !cluster_.proxy.wanted
                 ? ""
                 : first_method(server_, client, groups);
    case At::pooler:
      return pooler.admits_all || std::ranges::contains(pooler.users, client.user)
                 ? first_method(pooler_, client, groups)
                 : "";
    case At::pgpool:
      return first_method(pgpool_, client, groups);
    default:
      return std::ranges::any_of(proxy_.admitted,
                                 [&](const AccessField& part) {
                                   return part.covers(address_field(client.address));
                                 })
                 ? "password"
                 : "";
  }
}

}  // namespace pgmahout::render
