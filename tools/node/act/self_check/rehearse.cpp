#include "node/act/self_check/rehearse.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <algorithm>

#include "model/fence_record.hpp"
#include "node/act/network/vip.hpp"
#include "ports/clock.hpp"
#include "render/sudoers.hpp"

namespace pgmahout::act {

namespace {

using Words = std::vector<std::string>;

// The test record is as large as a real fence record. Several nodes may rehearse at once, so each
// process uses its own name. The leftover of a killed process is removed at the next boot
// (tmpfiles.conf).
model::Result<void> write_test_record(const Context& context) {
  const std::string name = "rehearsal." + std::to_string(getpid());
  const model::Fence fence{.reason = "none: this only tests that a fence record can be written",
                           .operation = name,
                           .since = ports::timestamp(context.deadline.clock())};
  const auto written = context.store.write(name, to_text(fence));
  const auto removed = context.store.remove(name);
  const auto& kept = written ? removed : written;
  if (kept) return {};
  // Leave the record's name out of the message: it means nothing to the user and differs each time.
  const std::string& why = kept.error().what;
  const auto colon = why.rfind(": ");
  return std::unexpected(model::Error{
      .what = fmt::format("cannot write a fence record in {}: {}", context.layout.state,
                          colon == std::string::npos ? why : why.substr(colon + 2)),
      .hint = "free some space there, and check that postgres may write to it"});
}

model::Result<std::string> ask_sudo(const Context& context, const Words& about) {
  ports::Command command{.argv = {"sudo", "-n", "-l"}, .environment = {{"LC_ALL", "C"}}};
  command.argv.append_range(about);
  const auto done = run_program(context, command);
  if (!done) return std::unexpected(done.error());
  return done->output;
}

// sudo lists each command as it stands in sudoers, with a backslash before special characters.
bool lists(const std::string& listed, const Words& command) {
  std::string plain = listed;
  std::erase(plain, '\\');
  return plain.contains(fmt::format("NOPASSWD: {}\n", fmt::join(command, " ")));
}

// Whether another node may order this sudo command. The other commands serve only this node.
bool is_ordered(const Context& context, const Words& command) {
  const auto& layout = context.layout;
  return std::ranges::contains(command, layout.ip_command) ||
         command == Words{layout.systemctl_command, "start", layout.postgresql_service} ||
         command == Words{layout.systemctl_command, "stop", layout.postgresql_service};
}

// One `sudo -l` covers all commands. A command that is not listed literally may be allowed by
// another rule, so sudo is asked about it separately.
model::Result<void> may_act_as_root(const Context& context) {
  const auto listed = ask_sudo(context, {});
  for (const auto& command : render::root_commands(
           {.cluster = context.cluster, .node = context.self, .layout = context.layout},
           vip_device(context))) {
    if (!is_ordered(context, command) || (listed && lists(*listed, command))) continue;
    if (const auto allowed = ask_sudo(context, command); !allowed)
      return std::unexpected(
          model::Error{.kind = allowed.error().kind,
                       .what = fmt::format("the user postgres may not run \"sudo {}\": {}",
                                           fmt::join(command, " "), allowed.error().what),
                       .hint = "run site.yml: it writes /etc/sudoers.d/pgmahout"});
  }
  return {};
}

// A switchover needs the end of this node's WAL to prove that nothing is lost.
model::Result<void> read_control_file(const Context& context) {
  if (!context.server.postmaster()) return {};
  return model::without_value(context.server.control_data(context.deadline));
}

}  // namespace

model::Result<void> rehearse(const Context& context) {
  model::Error all;
  for (const auto& part : {write_test_record, may_act_as_root, read_control_file}) {
    const auto done = part(context);
    if (done) continue;
    // A stall proves nothing about rights, and a node that was silent is soon asked again.
    if (context.deadline.over() || done.error().kind == model::ErrorKind::no_answer)
      return std::unexpected(model::Error{.kind = model::ErrorKind::no_answer,
                                          .what = "its agent did not finish a test in time",
                                          .hint = "check its disk and its load"});
    all.what += (all.what.empty() ? "" : "; ") + done.error().what;
    if (!done.error().hint.empty()) all.hint += (all.hint.empty() ? "" : "; ") + done.error().hint;
  }
  if (all.what.empty()) return {};
  return std::unexpected(all);
}

}  // namespace pgmahout::act
