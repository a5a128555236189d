#pragma once

#include "node/act/backup/repository.hpp"
#include "node/agent/operation.hpp"
#include "ports/file_descriptor.hpp"

namespace pgmahout::agent {

/// The repository that a request reads: this cluster's, or the one that its SourceOptions describe.
/// Another cluster's secrets stay in memory, and are gone when the agent ends.
class SourceRepository {
 public:
  [[nodiscard]] static model::Result<SourceRepository> open(const Request& request);

  [[nodiscard]] bool is_foreign() const { return options_.is_open(); }
  [[nodiscard]] ports::local::PgBackRest client(const act::Context& context) const;

 private:
  ports::FileDescriptor authorities_;
  ports::FileDescriptor options_;
};

}  // namespace pgmahout::agent
