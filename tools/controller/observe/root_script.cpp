#include "controller/observe/root_script.hpp"

#include <utility>

#include "controller/observe/embedded_scripts.hpp"

namespace pgmahout::observe {

ports::Command root_script(std::string script, std::vector<std::string> arguments) {
  std::vector<std::string> argv{"sh", "-c", std::string(scripts::as_root_if_allowed()), "machine"};
  for (auto& argument : arguments) argv.push_back(std::move(argument));
  return {.argv = std::move(argv), .input = std::move(script)};
}

}  // namespace pgmahout::observe
