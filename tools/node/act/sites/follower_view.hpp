#pragma once

#include "node/act/context.hpp"
#include "node/ports/local/systemd_server.hpp"

namespace pgmahout::act::sites {

/// This node and the other site's primary as a cluster of two, so that a rejoin can work on it. The
/// server has a unit and a fence of its own there. The node's real fence keeps its manager off.
class FollowerView {
 public:
  /// `primary` is an address; empty: the server is only started or stopped.
  explicit FollowerView(const Context& base, const std::string& primary = "");
  FollowerView(const FollowerView&) = delete;
  FollowerView& operator=(const FollowerView&) = delete;

  [[nodiscard]] const Context& context() const { return context_; }
  [[nodiscard]] const model::Node& primary() const { return cluster_.nodes.back(); }

 private:
  /// The node's records, with another name for the fence.
  class Records : public ports::Store {
   public:
    using Text = model::Result<std::optional<std::string>>;

    explicit Records(ports::Store& all) : all_(all) {}

    Text read(const std::string& name) override { return all_.read(own(name)); }
    model::Result<void> write(const std::string& name, std::string_view content) override {
      return all_.write(own(name), content);
    }
    Text exchange(const std::string& name, std::string_view content) override {
      return all_.exchange(own(name), content);
    }
    model::Result<void> append(const std::string& name, std::string_view line) override {
      return all_.append(own(name), line);
    }
    model::Result<void> remove(const std::string& name) override { return all_.remove(own(name)); }
    model::Result<bool> replace_if(const std::string& name, std::string_view before,
                                   std::string_view after) override {
      return all_.replace_if(own(name), before, after);
    }
    model::Result<bool> remove_if(const std::string& name, std::string_view content) override {
      return all_.remove_if(own(name), content);
    }

   private:
    [[nodiscard]] static std::string own(const std::string& name);

    ports::Store& all_;
  };

  model::Cluster cluster_;
  model::Layout layout_;
  ports::local::SystemdServer server_;
  Records records_;
  Context context_;
};

}  // namespace pgmahout::act::sites
