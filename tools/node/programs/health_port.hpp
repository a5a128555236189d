#pragma once

#include <microhttpd.h>

#include <memory>

#include "node/act/context.hpp"
#include "node/act/entrance/doors.hpp"
#include "node/act/records/last_observation.hpp"
#include "node/ports/session_pool.hpp"

namespace pgmahout {

/// Reports the role of the local server over HTTP, as Patroni's REST API does: 200 yes, 404 no, 503
/// unknown. HAProxy on every node polls it. The other guards ask it for this node's door. It
/// answers /stand-in for a node whose own guard is away, and /route by the probes of this node's
/// ports.
class HealthPort {
 public:
  HealthPort(const act::Context& context, const act::LastObservation& last_observation,
             const act::Doors& doors)
      : context_(context),
        sessions_(context.sql),
        asking_(act::with_sql_port(context, sessions_)),
        last_observation_(last_observation),
        doors_(doors) {}

  /// Opens the port if it is not open yet. Call it repeatedly: another program may hold the port.
  void poll();

 private:
  struct Close {
    void operator()(MHD_Daemon* daemon) const { MHD_stop_daemon(daemon); }
  };
  static MHD_Result answer(void* self, MHD_Connection* connection, const char* path,
                           const char* method, const char* version, const char* upload,
                           std::size_t* upload_size, void** state);
  [[nodiscard]] unsigned status_of(MHD_Connection* connection, const char* path) const;

  const act::Context& context_;
  ports::SessionPool sessions_;
  const act::Context asking_;
  const act::LastObservation& last_observation_;
  const act::Doors& doors_;
  bool was_logged_ = false;
  std::unique_ptr<MHD_Daemon, Close> daemon_;
};

}  // namespace pgmahout
