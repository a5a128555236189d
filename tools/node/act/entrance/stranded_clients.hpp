#pragma once

#include <string>

#include "node/act/back_off.hpp"
#include "node/act/entrance/doors.hpp"

namespace pgmahout::act {

/// Where the holder of the virtual IP lists its clients' connections, for the other nodes alone.
inline constexpr const char* kClientsPath = "/clients";

/// That list, or nothing if the address is not here.
[[nodiscard]] std::optional<std::string> clients_of_vip(const Context& context);

/// A client that only listens or waits sends nothing, and many drivers have no setting for
/// keepalives. It would never learn that the holder of the virtual IP has died. So each guard keeps
/// the holder's list, and the next holder has those connections reset.
class StrandedClients {
 public:
  StrandedClients(const Context& context, const Doors& doors) : context_(context), doors_(doors) {}

  void poll();

 private:
  void learn();
  void wake();

  const Context& context_;
  const Doors& doors_;
  std::string clients_;
  ports::TimePoint next_question_;
  int wakes_ = 0;
  BackOff pause_{ports::Duration{500}, ports::Duration{8000}};
};

}  // namespace pgmahout::act
