#include <doctest/doctest.h>

#include <algorithm>
#include <random>

#include "render/access_list.hpp"
#include "render/client_ports.hpp"
#include "sample_cluster.hpp"

using namespace pgmahout;

namespace {

struct DrawnLogin {
  unsigned way;
  std::string database;
  std::string user;
  bool is_staff;
  std::string address;
};

// As the server would choose it.
std::string method_for(const render::AccessList& list, const DrawnLogin& login) {
  for (const auto& rule : list) {
    const auto& [database, user] = std::tie(rule.database.text, rule.user.text);
    if ((rule.ways & login.way) != 0 &&
        (database == "all" || database == login.database ||
         (database == "sameuser" && login.database == login.user)) &&
        (user == "all" || user == login.user || (user == "+staff" && login.is_staff)) &&
        rule.address.covers(render::address_field(login.address)))
      return rule.method;
  }
  return "reject";
}

bool is_as_strict(const std::string& method, const std::string& as) {
  return method == "reject" || method == as || (method == "scram-sha-256" && as == "md5");
}

}  // namespace

TEST_CASE("two lists together are as strict as each, and without patterns no stricter") {
  std::mt19937 dice(1);  // NOLINT(cert-msc32-c,cert-msc51-cpp): the same on every run
  const auto one_of = [&](std::vector<std::string> words) { return words[dice() % words.size()]; };
  for (int round = 0; round < 400; ++round) {
    const bool has_patterns = round % 2 == 0;
    const auto drawn_list = [&] {
      std::vector<render::HbaLine> lines(1 + dice() % 4);
      for (auto& line : lines)
        line = {one_of({"host", "hostssl", "hostnossl", has_patterns ? "hostnogssenc" : "host"}),
                one_of({"all", "all", "ann", "shop,ann", has_patterns ? "sameuser" : "shop"}),
                one_of({"all", "all", "ann", "\"bob\"", has_patterns ? "+staff" : "bob"}),
                one_of({"all", "10.0.0.0/8", "10.0.0.0/24", "10.1.0.0/24"}),
                one_of({"reject", "md5", "scram-sha-256", "scram-sha-256", "ldap"}),
                ""};
      return render::access_list(lines);
    };
    const auto one = drawn_list();
    const auto other = drawn_list();
    const auto both = render::access_list(render::lines_of(render::admitted_by_both(one, other)));
    bool holds = true;
    for (int count = 0; count < 50; ++count) {
      const DrawnLogin login{1U << (dice() % 3), one_of({"shop", "ann", "other"}),
                             one_of({"ann", "bob", "eve"}), dice() % 2 == 0,
                             one_of({"10.0.0.7", "10.1.0.7", "10.2.0.7", "::1"})};
      const auto first = method_for(one, login);
      const auto second = method_for(other, login);
      const auto method = method_for(both, login);
      holds &= is_as_strict(method, first) && is_as_strict(method, second);
      if (!has_patterns && first == second) holds &= method == first;
    }
    REQUIRE_MESSAGE(holds, round);
  }
}

TEST_CASE("a client port answers only the networks that may use it") {
  using Networks = std::vector<std::string>;
  auto cluster = test::sample_cluster();
  cluster.proxy.wanted = cluster.pooler.wanted = true;
  cluster.proxy.networks = {"192.0.2.9"};
  cluster.postgresql.hba_rules = {{"host", "replication", "far", "198.51.100.0/24", "md5", ""},
                                  {"host", "all", "all", "all", "reject", ""}};
  const auto clients = [&] { return render::networks_by_client_port(cluster); };
  CHECK(clients().at(6432) == Networks{"192.0.2.9/32"});
  CHECK(clients().at(5432) == Networks{cluster.network, "192.0.2.9/32", "198.51.100.0/24"});
  CHECK(clients().at(9999) == clients().at(5432));
  cluster.pgpool.is_for_nodes_only = true;
  cluster.postgresql.hba_rules.front().address = "far.example.com";
  CHECK(clients().at(9999).empty());
  CHECK_FALSE(clients().contains(5432));
}
