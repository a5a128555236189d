#include "settings/backup_target.hpp"

#include <algorithm>

#include "model/parse.hpp"

namespace pgmahout::settings {

namespace {

constexpr std::string_view kAmazon = ".amazonaws.com";

bool is_of(std::string_view text, std::string_view marks) {
  return !text.empty() && std::ranges::all_of(text, [&](char letter) {
    return (letter >= 'a' && letter <= 'z') || (letter >= 'A' && letter <= 'Z') ||
           (letter >= '0' && letter <= '9') || marks.contains(letter);
  });
}

bool is_folder(std::string_view text) {
  return is_of(text, "/.-_") && !text.contains("//") && !text.contains("/..");
}

std::optional<std::uint16_t> parse_port(std::string_view text) {
  const auto port = model::parse_number<std::uint16_t>(text);
  return port == 0 ? std::nullopt : port;
}

}  // namespace

std::optional<ObjectStore> parse_object_store(std::string_view address) {
  constexpr std::string_view kScheme = "https://";
  if (!address.starts_with(kScheme)) return std::nullopt;
  address.remove_prefix(kScheme.size());
  while (address.ends_with('/')) address.remove_suffix(1);
  const auto slash = address.find('/');
  if (slash == std::string_view::npos) return std::nullopt;
  const std::string_view place = address.substr(0, slash);
  const std::string_view path = address.substr(slash + 1);
  const auto colon = place.find(':');
  const auto port =
      colon == std::string_view::npos ? ObjectStore{}.port : parse_port(place.substr(colon + 1));
  const auto end_of_bucket = std::min(path.find('/'), path.size());
  ObjectStore store{.host = std::string(place.substr(0, colon)),
                    .port = port.value_or(0),
                    .bucket = std::string(path.substr(0, end_of_bucket)),
                    .folder = std::string(path.substr(end_of_bucket))};
  const bool is_whole = port && is_of(store.host, ".-") && is_of(store.bucket, ".-_") &&
                        (store.folder.empty() || is_folder(store.folder));
  if (!is_whole) return std::nullopt;
  return store;
}

std::optional<BackupHost> parse_backup_host(std::string_view address) {
  constexpr std::string_view kScheme = "ssh://";
  if (!address.starts_with(kScheme)) return std::nullopt;
  address.remove_prefix(kScheme.size());
  while (address.ends_with('/')) address.remove_suffix(1);
  const auto slash = std::min(address.find('/'), address.size());
  std::string_view host = address.substr(0, slash);
  const std::string_view directory = address.substr(slash);
  std::optional port = BackupHost{}.port;
  if (const auto colon = host.rfind(':'); colon != std::string_view::npos && !host.ends_with(']')) {
    port = parse_port(host.substr(colon + 1));
    host = host.substr(0, colon);
  }
  const bool is_ipv6 = host.starts_with('[') && host.ends_with(']');
  if (is_ipv6) host = host.substr(1, host.size() - 2);
  if (!port || !is_of(host, is_ipv6 ? ":" : ".-_") || host.starts_with('-') ||
      !is_folder(directory))
    return std::nullopt;
  return BackupHost{.host = std::string(host), .port = *port, .directory = std::string(directory)};
}

std::optional<BackupHost> backup_host_of(const model::Cluster& cluster) {
  return cluster.repository_node() == nullptr ? parse_backup_host(cluster.backup.target)
                                              : std::nullopt;
}

std::string repository_on_node(const model::Cluster& cluster) {
  const auto host = parse_backup_host(cluster.backup.target);
  return host && cluster.repository_node() != nullptr ? host->directory + "/" + cluster.name : "";
}

// s3.eu-central-1.amazonaws.com
std::string region_of(const ObjectStore& store) {
  constexpr std::string_view kService = "s3.";
  const std::string& host = store.host;
  if (is_amazons(store) && host.starts_with(kService) &&
      host.size() > kService.size() + kAmazon.size())
    return host.substr(kService.size(), host.size() - kService.size() - kAmazon.size());
  return "us-east-1";
}

bool is_amazons(const ObjectStore& store) { return store.host.ends_with(kAmazon); }

}  // namespace pgmahout::settings
