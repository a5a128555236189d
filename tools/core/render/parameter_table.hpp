#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "model/error.hpp"
#include "model/version.hpp"

namespace pgmahout::render {

/// When and by which user a parameter can be changed. boot, init, reload, session and pcp are
/// Pgpool-II's terms; the others are those of pg_settings.context.
enum class Context : std::uint8_t {
  internal,
  postmaster,
  sighup,
  backend,
  superuser_backend,
  superuser,
  user,
  boot,
  init,
  reload,
  session,
  pcp,
};

/// How the name is written: alone (port), only with a node's number (backend_port0), or either.
enum class Shape : std::uint8_t { single, per_node, both };

/// The `before` of a parameter that the newest known version still has.
inline constexpr model::Version kNeverRemoved{1000, 0, 0};

/// Parameters that share everything but their names.
struct ParameterRow {
  model::Version since;   ///< first version that knows them
  model::Version before;  ///< first version that no longer does
  Context context = Context::internal;
  Shape shape = Shape::single;
  std::string_view names;  ///< separated by blanks
};

/// A parameter that goes by another name from some version on.
struct Renamed {
  std::string_view from;
  std::string_view to;
};

/// All parameters of one server across its versions. Pgpool-II silently ignores unknown parameters,
/// so only those listed here for the exact version are written to a file.
class ParameterTable {
 public:
  /// Whether DateStyle and datestyle are the same parameter.
  enum class Case : std::uint8_t { matters, ignored };

  ParameterTable(std::string_view product_name, std::span<const ParameterRow> all,
                 std::span<const Renamed> new_names, Case letter_case);

  std::string_view product;  ///< for messages: "PostgreSQL"
  std::span<const ParameterRow> rows;
  std::span<const Renamed> renamed;

  /// The same text for all spellings of one parameter.
  [[nodiscard]] std::string key(std::string_view name) const;
  /// The row of that parameter at that version, or null. A node's number at the end of a name is
  /// understood where the shape has one.
  [[nodiscard]] const ParameterRow* find(std::string_view name, const model::Version& at) const;
  /// An error of kind invalid when that version does not know the parameter; it names the versions
  /// that do and the name to write instead.
  [[nodiscard]] std::optional<model::Error> unknown(const std::string& name,
                                                    const model::Version& at) const;

 private:
  [[nodiscard]] std::vector<const ParameterRow*> rows_of(std::string_view name) const;

  Case case_;
  std::multimap<std::string, const ParameterRow*> by_name_;
};

/// Whether a change needs a restart of the server; a reload is enough for all others.
[[nodiscard]] bool needs_restart(Context context);

}  // namespace pgmahout::render
