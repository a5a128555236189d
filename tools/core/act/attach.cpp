#include "act/attach.hpp"

#include "act/pcp.hpp"

namespace pgmahout::act {

namespace {

bool is_up(const Context& context, const model::Node& node) {
  const auto belief = ask_backend_view(context, node);
  return belief && belief->up;
}

}  // namespace

model::Result<void> attach(const Context& context, const model::Node& node,
                           const std::function<bool()>& may_be) {
  model::Error last{.what = "Pgpool-II does not show the node as up", .node = node.name};
  const auto attached = [&] {
    if (is_up(context, node)) return true;
    if (!may_be()) return false;
    const auto asked = pcp(context, "pcp_attach_node", {"-n", std::to_string(node.id)});
    if (!asked) last.what = "pcp_attach_node: " + asked.error().what;
    return asked && is_up(context, node);
  };
  if (ports::wait_until(attached, context.deadline, ports::Duration{500})) {
    context.log.info("node={} is attached", node.name);
    return {};
  }
  last.kind = model::ErrorKind::incomplete;
  last.hint =
      "the node is streaming; attach it by hand: pcp_attach_node -n " + std::to_string(node.id);
  return std::unexpected(last);
}

bool detach_replaced(const Context& context, const model::Node& old_primary) {
  const auto belief = ask_backend_view(context, old_primary);
  if (belief && !belief->up) return true;
  const auto told = pcp(context, "pcp_detach_node", {"-n", std::to_string(old_primary.id)});
  if (!told) context.log.warn("cannot detach the node from Pgpool-II: {}", to_string(told.error()));
  return told.has_value();
}

}  // namespace pgmahout::act
