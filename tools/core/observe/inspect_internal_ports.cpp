#include "observe/inspect_parts.hpp"
#include "ports/files.hpp"

namespace pgmahout::observe {

// The playbooks create and remove the rules file, so it exists only if the ports should be closed.
std::optional<bool> inspect_internal_ports(const model::Layout& layout, ports::Shell& shell,
                                           const ports::Deadline& deadline) {
  if (!ports::read_file(layout.internal_ports)) return std::nullopt;
  ports::Command command{.argv = model::show_internal_rules(), .environment = {{"LC_ALL", "C"}}};
  command.argv.insert(command.argv.begin(), {"sudo", "-n"});
  const auto shown = shell.run({}, command, deadline);
  if (!shown) return std::nullopt;
  if (shown->exit_status == 0) return true;
  // Any other error comes from a sudo that does not allow the command yet.
  if (shown->errors.contains("No such file or directory")) return false;
  return std::nullopt;
}

}  // namespace pgmahout::observe
