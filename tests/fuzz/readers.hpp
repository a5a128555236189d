#pragma once

#include <cstdlib>
#include <string>

// Shared helpers of the answers fuzzer, and the readers that are defined in other files.
namespace pgmahout::fuzz {

/// Discards a result: the parser only has to return.
template <typename Value>
void only_read(const Value& /*value*/) {}

/// Reports a finding by aborting.
inline void require(bool truth) {
  if (!truth) std::abort();
}

/// agent.cpp: the text as an agent's output over SSH, for every caller of the agent.
void read_agent(const std::string& text);

/// records.cpp: the text as each record of the node's store that is read back.
void read_record(const std::string& text);
/// records.cpp: the text as a journal entry, and as a journal left by a crash.
void read_journal(const std::string& text);
/// records.cpp: the text as the journal of a clone.
void read_clone_journal(const std::string& text);

}  // namespace pgmahout::fuzz
