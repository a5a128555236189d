#include "node/act/network/vip.hpp"

#include <fmt/format.h>

namespace pgmahout::act {

namespace {

bool is_ipv6(const Context& context) { return context.cluster.vip.contains(':'); }

std::string with_prefix(const Context& context) {
  return fmt::format("{}/{}", context.cluster.vip, context.cluster.network_prefix);
}

// The arguments must match sudoers and pgpool.conf.
ports::Command arping(const Context& context, std::vector<std::string> words) {
  ports::Command command{.argv = {"sudo", "-n", context.layout.arping_command}};
  command.argv.insert(command.argv.end(), words.begin(), words.end());
  command.argv.insert(command.argv.end(), {"-w", "1", "-I", vip_device(context)});
  return command;
}

// "Unicast reply from 10.0.0.180 [52:54:00:12:34:56]  0.7ms"
std::string hardware_address_in(const std::string& printed) {
  const auto open = printed.find('[');
  const auto close = printed.find(']', open);
  if (open == std::string::npos || close == std::string::npos) return "unknown";
  return printed.substr(open + 1, close - open - 1);
}

}  // namespace

std::string vip_device(const Context& context) {
  const auto& given = context.cluster.vip_interface;
  return given.empty() ? context.addresses.device_with(context.self.address) : given;
}

bool vip_is_here(const Context& context) {
  return !context.addresses.device_with(context.cluster.vip).empty();
}

model::Result<bool> drop_vip(const Context& context) {
  const std::string device = context.addresses.device_with(context.cluster.vip);
  if (device.empty()) return false;
  const ports::Command command{.argv = {"sudo", "-n", context.layout.ip_command, "addr", "del",
                                        with_prefix(context), "dev", device}};
  const auto done = run_program(context, command);
  if (!done) return std::unexpected(done.error());
  return true;
}

// The arguments must match sudoers and pgpool.conf.
model::Result<void> take_vip(const Context& context) {
  ports::Command command{.argv = {"sudo", "-n", context.layout.ip_command, "addr", "add",
                                  with_prefix(context), "dev", vip_device(context)}};
  if (is_ipv6(context)) command.argv.insert(command.argv.end(), {"preferred_lft", "0"});
  return model::without_value(run_program(context, command));
}

// arping -D exits with 0 when there was no reply.
model::Result<std::optional<std::string>> holder_of_vip(const Context& context) {
  if (is_ipv6(context)) return std::nullopt;
  const ports::Target here{.node = context.self.name};
  const auto asked =
      context.shell.run(here, arping(context, {"-D", context.cluster.vip}), context.deadline);
  if (!asked) return std::unexpected(asked.error());
  if (asked->exit_status == 0) return std::nullopt;
  if (!asked->output.contains("reply"))
    return std::unexpected(model::Error{.what = "arping does not work: " + asked->errors});
  return hardware_address_in(asked->output);
}

model::Result<void> announce_vip(const Context& context) {
  if (is_ipv6(context)) return {};
  const auto command = arping(context, {"-U", context.cluster.vip});
  return model::without_value(run_program(context, command));
}

}  // namespace pgmahout::act
