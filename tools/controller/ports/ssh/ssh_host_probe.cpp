#include "controller/ports/ssh/ssh_host_probe.hpp"

#include "ports/ssh/session.hpp"

namespace pgmahout::ports::ssh {

namespace {

// A machine that does not answer within this time is not going to.
constexpr Duration kProbeTimeout{15000};

}  // namespace

model::Result<model::HostKey> SshHostProbe::host_key(const Target& target,
                                                     const Deadline& deadline) {
  return Session::scan_host_key(target, deadline.within(kProbeTimeout));
}

model::Result<std::string> SshHostProbe::greeting(const Target& target, const Deadline& deadline) {
  return Session::greeting(target, deadline.within(kProbeTimeout));
}

model::Result<bool> SshHostProbe::lets_in(const Target& target, const Deadline& deadline) {
  return Session::lets_in(target, deadline.within(kProbeTimeout));
}

}  // namespace pgmahout::ports::ssh
