#include <algorithm>
#include <cctype>

#include "model/schedule.hpp"
#include "settings/address.hpp"
#include "settings/backup_target.hpp"
#include "settings/scalars.hpp"
#include "settings/types.hpp"

namespace pgmahout::settings::form {

namespace {

// NAMEDATALEN - 1: PostgreSQL truncates longer names, which may then match the wrong object.
constexpr std::size_t kNameLength = 63;
// IFNAMSIZ - 1 of the Linux kernel.
constexpr std::size_t kInterfaceLength = 15;

bool all_of(const std::string& text, bool (*allowed)(char)) {
  return std::ranges::all_of(text, allowed);
}

bool is_control(char character) {
  const auto byte = static_cast<unsigned char>(character);
  return byte < 0x20 || byte == 0x7F;
}

bool is_printable(const std::string& text) { return std::ranges::none_of(text, is_control); }

bool is_slot_character(char c) {
  return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '_';
}

bool is_name_character(char c) {
  return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_' || c == '-' || c == '.';
}

bool is_cluster_name(const std::string& text) {
  return !text.empty() && text.size() <= kNameLength && all_of(text, is_name_character);
}

bool is_role_name(const std::string& text) {
  return !text.empty() && text.size() <= kNameLength && is_printable(text);
}

bool is_address(const std::string& text) { return parse_address(text).has_value(); }

bool is_network(const std::string& text) {
  const auto network = parse_network(text);
  return network && network->prefix > 0 && network->is_base(network->base);
}

bool is_host_or_address(const std::string& text) {
  return !text.empty() && text.front() != '-' && std::ranges::all_of(text, [](char c) {
    return is_name_character(c) || c == ':' || c == '%';
  });
}

bool is_path(const std::string& text) {
  const bool up = text.find("/../") != std::string::npos || text.ends_with("/..");
  return text.size() > 1 && text.front() == '/' && is_printable(text) && !up &&
         text.find_first_of("'\"\\%$`") == std::string::npos;
}

bool is_home_path(const std::string& text) {
  return !text.empty() && (text.front() == '/' || text.starts_with("~/")) && is_printable(text);
}

bool is_interface(const std::string& text) {
  return text.size() <= kInterfaceLength &&
         all_of(text, [](char c) { return is_name_character(c) || c == ':' || c == '@'; });
}

bool is_slot_name(const std::string& text) {
  return !text.empty() && text.size() <= kNameLength && all_of(text, is_slot_character);
}

bool is_pgpool_version(const std::string& text) {
  const auto version = model::parse_version(text);
  return version && version->major_number == 4 && version->minor_number >= 1 &&
         version->minor_number <= 7;
}

bool is_size(const std::string& text) {
  const std::size_t end = text.find_first_not_of("0123456789");
  if (end == 0 || text.empty() || text.size() > 12) return false;
  const std::string unit = end == std::string::npos ? "" : text.substr(end);
  return unit.empty() || unit == "kB" || unit == "MB" || unit == "GB" || unit == "TB";
}

bool is_wal_size(const std::string& text) {
  return text == "-1" || text == "auto" || is_size(text);
}

// The name becomes part of paths and of a systemd unit's name.
bool is_instance(const std::string& text) {
  return is_cluster_name(text) && std::isalnum(static_cast<unsigned char>(text.front())) != 0;
}

bool is_certificates(const std::string& text) {
  return text.empty() || text.find("-----BEGIN CERTIFICATE-----") != std::string::npos;
}

bool are_networks(const std::string& text) {
  return std::ranges::all_of(words_between_commas(text), [](const std::string& word) {
    const auto network = parse_network(word);
    return is_address(word) || (network && network->is_base(network->base));
  });
}

bool are_node_networks(const std::string& text) {
  const auto words = words_between_commas(text);
  return !words.empty() && std::ranges::all_of(words, is_network);
}

bool is_backup_target(const std::string& text) {
  return text.empty() || text == "none" || is_path(text) || parse_object_store(text) ||
         parse_backup_host(text);
}

bool is_schedule(const std::string& text) { return model::parse_schedule(text).has_value(); }

bool is_server_names(const std::string& text) {
  return std::ranges::all_of(words_between_commas(text), is_host_or_address);
}

}  // namespace

const TextForm kAnything{"text", "text without control characters", is_printable};
const TextForm kWords{"text", "text", [](const std::string& /*text*/) { return true; }};
const TextForm kClusterName{"name", "1 to 63 letters, digits, \"_\", \"-\" or \".\"",
                            is_cluster_name};
const TextForm kRoleName{"role name", "1 to 63 bytes without control characters", is_role_name};
const TextForm kRoleNames{"list of roles", "role names with commas between them",
                          [](const std::string& text) {
                            return std::ranges::all_of(words_between_commas(text), is_role_name);
                          }};
const TextForm kAddress{"IP address", "an IPv4 or IPv6 address", is_address};
const TextForm kNetwork{"network", "a network like 10.0.0.0/24 whose host bits are all 0",
                        is_network};
const TextForm kHostOrAddress{"host", "a host name or an IP address", is_host_or_address};
const TextForm kPath{"path", "an absolute path without quotes, \\, %, $ and \"..\"", is_path};
const TextForm kHomePath{"path", "an absolute path, or one that begins with \"~/\"", is_home_path};
const TextForm kInterface{"network device", "the name of a network device (at most 15 characters)",
                          is_interface};
const TextForm kSlotName{"slot name", "1 to 63 lower-case letters, digits or \"_\"", is_slot_name};
const TextForm kInstance{"name", "letters, digits, \"_\", \"-\" or \".\", a letter or digit first",
                         is_instance};
const TextForm kPgpoolVersion{"version", "a Pgpool-II version from 4.1 to 4.7, like 4.3 or 4.3.5",
                              is_pgpool_version};
const TextForm kWalSize{"size", "a size like 10GB, auto, or -1 for no limit", is_wal_size};
const TextForm kSize{"size", "a size like 10MB", is_size};
const TextForm kBackupTarget{"path or address",
                             "an absolute path, or an address like "
                             "https://s3.example.com/bucket/folder or ssh://10.0.0.190/srv/backups",
                             is_backup_target};
const TextForm kSchedule{"days and time",
                         "days and a time like \"Mon..Sat 01:00\" or \"daily 23:30\", or never",
                         is_schedule};
const TextForm kCertificates{
    "certificates", "certificates as PEM, from -----BEGIN CERTIFICATE----- on", is_certificates};
const TextForm kServerNames{"list of names", "host names or IP addresses with commas between them",
                            is_server_names};
const TextForm kNodeNetworks{"network",
                             "a network like 10.0.0.0/24 whose host bits are all 0, or several "
                             "with commas between them",
                             are_node_networks};
const TextForm kPathOrNone{"path", "an absolute path without quotes, \\, %, $ and \"..\"",
                           [](const std::string& text) { return text.empty() || is_path(text); }};
const TextForm kAddressOrNone{"IP address", "an IPv4 or IPv6 address", [](const std::string& text) {
                                return text.empty() || is_address(text);
                              }};
const TextForm kHostOrNone{"host", "a host name or an IP address", [](const std::string& text) {
                             return text.empty() || is_host_or_address(text);
                           }};
const TextForm kNetworks{"list of networks",
                         "addresses, or networks like 10.0.0.0/24, with commas between them",
                         are_networks};
const TextForm kNetworksOrNone{
    "list of networks, or none",
    "none, or addresses and networks like 10.0.0.0/24 with commas between them",
    [](const std::string& text) { return text == "none" || are_networks(text); }};

}  // namespace pgmahout::settings::form
