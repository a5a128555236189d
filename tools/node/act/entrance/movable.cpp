#include "node/act/entrance/movable.hpp"

#include <sstream>

#include "model/entrance.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/network/vip.hpp"

namespace pgmahout::act {

namespace {

using Done = Movable::Done;

constexpr ports::Duration kAddressCommandTimeout{3000};
constexpr ports::Duration kHookTimeout{30000};
// It outlives the guard, and no reboot.
constexpr const char* kHookHolderNote = ".pgmahout-entrance";

// IPv6 disables an address that another host still has.
Done take_virtual_ip(const Context& context, const model::Node* from) {
  if (from != nullptr && context.cluster.vip.contains(':')) drop_vip_at(context, *from);
  return take_vip(within(context, kAddressCommandTimeout));
}

Done give_up_virtual_ip(const Context& context) {
  return model::without_value(drop_vip(within(context, kAddressCommandTimeout)));
}

Done announce_virtual_ip(const Context& context) {
  return announce_vip(within(context, kAddressCommandTimeout));
}

model::Result<std::string> call_hook(const Context& context, std::vector<std::string> words) {
  const std::string verb = words.front();
  words.insert(words.begin(), context.layout.etc + model::kEntryHookFile);
  const auto done = run_program(within(context, kHookTimeout), {.argv = std::move(words)});
  if (done) return done->output;
  const bool hangs = done.error().kind == model::ErrorKind::no_answer;
  return std::unexpected(
      model::Error{.what = "the hook's \"" + verb + "\" " +
                           (hangs ? "did not end within 30 s" : "failed: " + done.error().what)});
}

Done assign_by_hook(const Context& context, const model::Node* /*from*/) {
  const auto done = call_hook(context, {"assign", context.self.name, context.self.address});
  if (!done) return std::unexpected(done.error());
  return context.server.leave_note(kHookHolderNote, "here");
}

Done forget_assignment(const Context& context) {
  return context.server.leave_note(kHookHolderNote, "");
}

// An earlier holder's call may have taken effect after ours.
Done check_assignment(const Context& context) {
  const auto printed = call_hook(context, {"holder"});
  if (!printed) return std::unexpected(printed.error());
  std::string holder;
  std::istringstream(*printed) >> holder;
  if (holder == context.self.name || holder == context.self.address) return {};
  context.log.warn("the hook names another holder of {}: assigning it again",
                   context.cluster.entrance.address);
  return assign_by_hook(context, nullptr);
}

constexpr Movable kVirtualIp{.take = take_virtual_ip,
                             .give_up = give_up_virtual_ip,
                             .affirm = announce_virtual_ip,
                             .first_pause = ports::Duration{1000},
                             .longest_pause = ports::Duration{300000},
                             .is_on_host = true};

constexpr Movable kByHook{.take = assign_by_hook,
                          .give_up = forget_assignment,
                          .affirm = check_assignment,
                          .first_pause = ports::Duration{15000},
                          .longest_pause = ports::Duration{60000},
                          .is_on_host = false};

}  // namespace

const Movable& movable_of(const model::Cluster& cluster) {
  return cluster.vip.empty() ? kByHook : kVirtualIp;
}

bool holds_entrance(const Context& context) {
  if (!context.cluster.vip.empty()) return vip_is_here(context);
  return model::entrance_moves(context.cluster) && !context.server.note(kHookHolderNote).empty();
}

void drop_vip_at(const Context& context, const model::Node& node) {
  const auto done =
      ask_agent(within(context, kAddressCommandTimeout), node, {{"operation", "vip-drop"}});
  if (!done) context.log.warn("{} may keep the address: {}", node.name, to_string(done.error()));
}

}  // namespace pgmahout::act
