#pragma once

#include <string>
#include <vector>

#include "model/error.hpp"
#include "render/render.hpp"

namespace pgmahout::render {

/// Our own instance of a service from Debian's packages, beside any that the host already runs.
struct Service {
  std::string name;
  std::string description;
  std::string program;
  std::vector<std::string> options;
  std::string environment;
  bool has_state = false;
  bool reloads = false;
};

/// Its systemd unit. Error of kind invalid: an option cannot be written in a unit file.
[[nodiscard]] model::Result<RenderedFile> unit_of(const Service& service);

}  // namespace pgmahout::render
