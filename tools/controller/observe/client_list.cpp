#include "controller/observe/client_list.hpp"

#include <algorithm>
#include <ranges>
#include <sstream>

#include "model/json.hpp"
#include "model/parse.hpp"
#include "model/stack.hpp"
#include "render/pg_hba.hpp"

namespace pgmahout::observe {

namespace {

using model::ConnectedClient;
using At = ConnectedClient::At;

// "[::ffff:10.0.0.7]" is 10.0.0.7.
std::string plain_address(std::string text) {
  std::erase_if(text, [](char each) { return each == '[' || each == ']'; });
  text = text.substr(0, text.find('%'));
  return text.starts_with("::ffff:") && text.contains('.') ? text.substr(text.rfind(':') + 1)
                                                           : text;
}

class ClientList {
 public:
  explicit ClientList(const model::Cluster& running) : running_(running) {}

  void read(const std::string& line) {
    const auto rest = line.substr(std::min(line.find_first_of(" \t"), line.size()));
    if (line.starts_with("session ")) read_session(model::parse_json(rest));
    if (line.starts_with("role ")) read_role(model::parse_json(rest));
    if (line.starts_with("pooled\t")) read_pooled(rest);
    if (line.starts_with("socket ")) read_socket(rest);
    if (line.starts_with("silent ")) found_.silent.push_back(rest.substr(1));
  }

  // Pgpool-II does not tell which of its clients has which session.
  model::ConnectedClients whole() && {
    std::set<ConnectedClient> of_pgpool;
    for (auto client : at_pgpool_)
      for (const auto& session : found_.clients) {
        if (session.at != At::server || !is_node(session.address)) continue;
        client.user = session.user;
        client.database = session.database;
        of_pgpool.insert(client);
      }
    found_.clients.merge(of_pgpool);
    return std::move(found_);
  }

 private:
  [[nodiscard]] bool is_node(const std::string& address) const {
    return !address.empty() &&
           (address == running_.vip ||
            std::ranges::contains(running_.nodes, address, &model::Node::address));
  }

  [[nodiscard]] bool is_inside(const std::string& address) const {
    return address.empty() || is_node(address) || address.starts_with("127.") || address == "::1";
  }

  // The site's own programs get their passwords and rules in the same run.
  void add(ConnectedClient client) {
    const auto& user = client.user;
    const bool is_ours =
        user == model::kNodeRole || user == model::kPoolerRole || user == model::kReplicaRole;
    const bool has_our_role =
        user == running_.postgresql.replication_user || user == running_.pgpool.user ||
        user == running_.monitoring.user ||
        (user == running_.postgresql.superuser && client.address != render::kProxySource);
    if (!user.empty() && !is_ours && !(has_our_role && is_inside(client.address)))
      found_.clients.insert(std::move(client));
  }

  void read_session(const nlohmann::json& session) {
    const auto text = [&](const char* name) {
      return model::field<std::string>(session, name, "");
    };
    add({.user = text("user"),
         .database = text("database"),
         .address = plain_address(text("address")),
         .encrypts = model::field(session, "tls", false)});
  }

  void read_role(const nlohmann::json& role) {
    found_.roles[model::field<std::string>(role, "name", "")] = {
        model::Secret(model::field<std::string>(role, "verifier", "")),
        role.value("groups", std::vector<std::string>{})};
  }

  // The first row names the columns, which differ between versions.
  void read_pooled(const std::string& row) {
    auto cells = row | std::views::split('\t') | std::ranges::to<std::vector<std::string>>();
    if (cells.size() > 1 && cells[1] == "type") {
      columns_ = std::move(cells);
      return;
    }
    std::map<std::string, std::string> named;
    for (const auto& [name, cell] : std::views::zip(columns_, cells)) named[name] = cell;
    if (named["addr"] == "unix") return;
    add({.at = At::pooler,
         .user = named["user"],
         .database = named["database"],
         .address = plain_address(named["addr"]),
         .encrypts = !named["tls"].empty(),
         .uses_vip = plain_address(named["local_addr"]) == running_.vip});
  }

  void read_socket(const std::string& ends) {
    std::string own;
    std::string other;
    std::istringstream(ends) >> own >> other;
    const auto host_of = [](const std::string& end) {
      return plain_address(end.substr(0, end.rfind(':')));
    };
    const auto port = model::parse_number<std::uint16_t>(own.substr(own.rfind(':') + 1));
    ConnectedClient client{.address = host_of(other), .uses_vip = host_of(own) == running_.vip};
    if (is_inside(client.address)) return;
    const auto& proxy = running_.proxy;
    if (model::applies(model::Stack::pgpool, running_) && port == running_.pgpool.port) {
      client.at = At::pgpool;
      at_pgpool_.insert(std::move(client));
    } else if (proxy.wanted && (port == proxy.write_port || port == proxy.read_port)) {
      client.at = port == proxy.write_port ? At::write_port : At::read_port;
      found_.clients.insert(std::move(client));
    }
  }

  const model::Cluster& running_;
  model::ConnectedClients found_;
  std::set<ConnectedClient> at_pgpool_;
  std::vector<std::string> columns_;
};

}  // namespace

model::ConnectedClients read_client_lists(const model::Cluster& running,
                                          const std::vector<std::string>& texts) {
  ClientList list(running);
  for (const auto& text : texts) {
    std::istringstream lines(text);
    for (std::string line; std::getline(lines, line);) list.read(line);
  }
  return std::move(list).whole();
}

}  // namespace pgmahout::observe
