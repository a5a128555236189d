#include <doctest/doctest.h>

#include "node/observe/inspect_parts.hpp"
#include "ports/fake_clock.hpp"
#include "temporary_directory.hpp"

using namespace pgmahout;

namespace {

/// Returns a prepared result of nft, and records the command.
class FakeNft : public ports::Shell {
 public:
  model::Result<ports::ShellResult> run(const ports::Target& /*target*/,
                                        const ports::Command& command,
                                        const ports::Deadline& /*deadline*/) override {
    asked = command.argv;
    return answer;
  }

  std::vector<std::string> asked;
  ports::ShellResult answer;
};

}  // namespace

TEST_CASE("a node reports whether the rules that the playbooks installed are loaded") {
  const test::TemporaryDirectory directory;
  model::Layout layout;
  layout.internal_ports = (directory / "internal_ports.nft").string();
  FakeClock clock;
  const ports::Deadline deadline(clock, std::chrono::seconds(5));
  FakeNft nft;
  const auto told = [&] { return observe::inspect_internal_ports(layout, nft, deadline); };
  CHECK_FALSE(told());
  CHECK(nft.asked.empty());
  directory.write("internal_ports.nft", "table inet pgmahout");
  CHECK(told() == true);
  CHECK(nft.asked.at(0) == "sudo");
  nft.answer = {.exit_status = 1, .errors = "Error: No such file or directory\nlist table"};
  CHECK(told() == false);
  nft.answer = {.exit_status = 1, .errors = "sudo: a password is required"};
  CHECK_FALSE(told());
}
