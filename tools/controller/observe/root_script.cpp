#include "controller/observe/root_script.hpp"

#include <utility>

namespace pgmahout::observe {

namespace {

// Prints the user and its privilege, then runs the script: as root if allowed, else as that user.
constexpr const char* kBegin = R"sh(
printf 'user=%s\n' "$(id -un)"
if [ "$(id -u)" = 0 ]; then
  echo privilege=root
  exec sh -s -- "$@"
elif error=$(sudo -n true 2>&1 </dev/null); then
  echo privilege=sudo
  exec sudo -n sh -s -- "$@"
fi
printf 'privilege=refused\nsudo_error=%s\n' "$(printf %s "$error" | tr '\n' ' ')"
exec sh -s -- "$@"
)sh";

}  // namespace

ports::Command root_script(std::string script, std::vector<std::string> arguments) {
  std::vector<std::string> argv{"sh", "-c", kBegin, "machine"};
  for (auto& argument : arguments) argv.push_back(std::move(argument));
  return {.argv = std::move(argv), .input = std::move(script)};
}

}  // namespace pgmahout::observe
