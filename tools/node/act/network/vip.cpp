#include "node/act/network/vip.hpp"

#include "render/vip_commands.hpp"

namespace pgmahout::act {

namespace {

bool is_ipv6(const Context& context) { return context.cluster.vip.contains(':'); }

// sudoers has the name that site.yml saw. After a renaming, root looks the device up.
std::string as_sudo_knows(const Context& context, const std::string& device) {
  const auto& seen = context.self.interface;
  const bool is_renamed = context.cluster.vip_interface.empty() && !seen.empty() && seen != device;
  return is_renamed ? render::kDeviceOfAddress : device;
}

render::VipCommands commands_on(const Context& context, const std::string& device) {
  return render::vip_commands(
      {.cluster = context.cluster, .node = context.self, .layout = context.layout}, device,
      context.cluster.vip);
}

ports::Command with_sudo(std::vector<std::string> words) {
  words.insert(words.begin(), {"sudo", "-n"});
  return {.argv = std::move(words)};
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
  if (!given.empty()) return given;
  return as_sudo_knows(context, context.addresses.device_with(context.self.address));
}

bool vip_is_here(const Context& context) {
  return !context.addresses.device_with(context.cluster.vip).empty();
}

model::Result<bool> drop_vip(const Context& context) {
  const std::string device = context.addresses.device_with(context.cluster.vip);
  if (device.empty()) return false;
  const auto done =
      run_program(context, with_sudo(commands_on(context, as_sudo_knows(context, device)).remove));
  if (!done) return std::unexpected(done.error());
  return true;
}

model::Result<void> take_vip(const Context& context) {
  const auto command = with_sudo(commands_on(context, vip_device(context)).add);
  return model::without_value(run_program(context, command));
}

// arping -D exits with 0 when there was no reply.
model::Result<std::optional<std::string>> holder_of_vip(const Context& context) {
  if (is_ipv6(context)) return std::nullopt;
  const ports::Target here{.node = context.self.name};
  const auto command = with_sudo(commands_on(context, vip_device(context)).probe);
  const auto asked = context.shell.run(here, command, context.deadline);
  if (!asked) return std::unexpected(asked.error());
  if (asked->exit_status == 0) return std::nullopt;
  if (!asked->output.contains("reply"))
    return std::unexpected(model::Error{.what = "arping does not work: " + asked->errors});
  return hardware_address_in(asked->output);
}

model::Result<void> announce_vip(const Context& context) {
  if (is_ipv6(context)) return {};
  const auto command = with_sudo(commands_on(context, vip_device(context)).announce);
  return model::without_value(run_program(context, command));
}

}  // namespace pgmahout::act
