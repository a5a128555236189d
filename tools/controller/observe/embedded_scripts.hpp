#pragma once

#include <string_view>

// The shell scripts for machines that may not have pgmahout. The build makes each function from the
// file of its name in controller/scripts, which says what it does.
namespace pgmahout::scripts {

[[nodiscard]] std::string_view as_root_if_allowed();
[[nodiscard]] std::string_view authorize_key();
[[nodiscard]] std::string_view collect_logs();
[[nodiscard]] std::string_view describe_host();  ///< of the role cluster_facts
[[nodiscard]] std::string_view describe_machine();
[[nodiscard]] std::string_view describe_packages();
[[nodiscard]] std::string_view describe_server();
[[nodiscard]] std::string_view let_become_root();
[[nodiscard]] std::string_view only_as_root();
[[nodiscard]] std::string_view settle_cloud_init();

/// Makes a node the only member of etcd.
[[nodiscard]] std::string_view revive_etcd();

}  // namespace pgmahout::scripts
