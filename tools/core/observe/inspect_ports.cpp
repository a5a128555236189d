#include "observe/inspect_parts.hpp"

namespace pgmahout::observe {

namespace {

constexpr const char* kWho =
    "SELECT coalesce(current_setting('pgmahout.node', true), current_setting('cluster_name')), "
    "pg_is_in_recovery()";

}  // namespace

// The certificate is not verified, because the server behind a port may be another node's.
std::vector<model::PortState> inspect_ports(const InspectRequest& request, ports::Sql& sql,
                                            const ports::Deadline& deadline) {
  constexpr ports::Duration kToAnswer{4000};
  std::vector<model::PortState> states;
  for (const std::uint16_t port : request.proxy_ports) {
    const ports::SqlTarget target{.node = request.node,
                                  .host = request.address,
                                  .port = port,
                                  .user = request.pgpool_user,
                                  .passfile = "/dev/null",
                                  .password = request.pgpool_password};
    const auto rows = ports::query(sql, target, {.text = kWho}, deadline.within(kToAnswer));
    model::PortState state{.port = port};
    if (!rows)
      state.failure = rows.error().what;
    else
      state = {.port = port,
               .server = rows->rows.at(0).at(0).value_or(""),
               .writes = rows->rows.at(0).at(1) == "f"};
    states.push_back(std::move(state));
  }
  return states;
}

}  // namespace pgmahout::observe
