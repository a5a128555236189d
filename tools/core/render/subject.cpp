#include "render/subject.hpp"

#include "render/quote.hpp"

namespace pgmahout::render {

std::string archive_script(const model::Layout& layout) { return layout.etc + "/archive_wal"; }

std::string restore_script(const model::Layout& layout) { return layout.etc + "/restore_wal"; }

bool is_ipv6(const std::string& address) { return address.find(':') != std::string::npos; }

std::string place(const std::string& address, std::uint16_t port) {
  return (is_ipv6(address) ? "[" + address + "]" : address) + ":" + std::to_string(port);
}

std::string host_network(const std::string& address) {
  return address + (is_ipv6(address) ? "/128" : "/32");
}

model::Result<std::string> vip_interface(const Subject& subject) {
  if (subject.cluster.vip.empty()) return "";
  const std::string& given = subject.cluster.vip_interface;
  const std::string& device = given.empty() ? subject.node.interface : given;
  if (device.empty())
    return std::unexpected(
        model::Error{.kind = model::ErrorKind::invalid,
                     .what = "the network device for the VIP is not known",
                     .node = subject.node.name,
                     .hint = "give the machines' facts with --facts, or set pgmahout_interface for "
                             "this host or pgmahout_vip_interface for all"});
  // Pgpool-II splits if_up_cmd at blanks, and the name appears in sudoers.
  if (device.find_first_not_of("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
                               "_-.@:") != std::string::npos ||
      device.size() > 15)
    return std::unexpected(model::Error{.kind = model::ErrorKind::invalid,
                                        .what = "\"" + device + "\" is not a network device",
                                        .node = subject.node.name,
                                        .hint = "ip -brief link lists the devices"});
  return device;
}

model::Result<std::string> mounts_of_server(const Subject& subject) {
  const auto& postgresql = subject.cluster.postgresql;
  std::string mounts;
  for (const auto* directory :
       {&postgresql.data_directory, &postgresql.wal_directory, &postgresql.archive_directory}) {
    if (directory->empty()) continue;
    auto word = quote_systemd_value(*directory);
    if (!word) return word;
    mounts += *word + " ";
  }
  return mounts + subject.layout.state;
}

}  // namespace pgmahout::render
