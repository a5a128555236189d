#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/error.hpp"

namespace pgmahout::model {

/// Which VMs the user means.
struct MachineWish {
  std::vector<std::string> nodes;  ///< empty: all
  bool replaces = false;           ///< they take the place of lost machines
  bool destroys = false;
  bool addresses_are_free = false;  ///< only an sshd there counts as another machine
};

/// The address of a node without a VM, as the controller finds it.
struct AddressUse {
  bool answers = false;   ///< an sshd does
  bool pinned = false;    ///< a key is pinned for it; if an sshd answers, its own
  bool is_taken = false;  ///< by a machine without an sshd
};
using AddressUses = std::map<std::string, AddressUse>;

/// In the order in which they happen to a VM.
enum class MachineAction : std::uint8_t {
  unprotect,
  stop,
  unpin,
  destroy,
  download,
  create,
  clone,
  configure,
  grow,
  start,
  prove,
};

struct MachineStep {
  MachineAction action = MachineAction::create;
  std::string node;
  std::string host;
  int id = 0;         ///< 0: the next free one
  std::string words;  ///< for people
};

struct MachinePlan {
  std::vector<MachineStep> steps;
  std::vector<std::string> notes;  ///< what is left as it is, and what endangers the cluster
};

/// The steps that a run did, or that a dry run would do.
struct MachinesOutcome {
  std::vector<std::string> steps;
  std::vector<std::string> notes;
  std::optional<Error> error;
};

}  // namespace pgmahout::model
