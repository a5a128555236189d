#include "render/saslprep.hpp"

#include <idn-free.h>
#include <stringprep.h>

#include <memory>

namespace pgmahout::render {

// PostgreSQL takes the bytes as they are if they are not UTF-8, if SASLprep forbids or does not
// know a character, or if nothing would be left (saslprep.c).
model::Secret saslprep(const model::Secret& password) {
  char* made = nullptr;
  const int outcome =
      stringprep_profile(password.reveal().c_str(), &made, "SASLprep", STRINGPREP_NO_UNASSIGNED);
  const std::unique_ptr<char, decltype(&idn_free)> prepared(made, idn_free);
  if (outcome != STRINGPREP_OK || *prepared == '\0') return password;
  return model::Secret(prepared.get());
}

}  // namespace pgmahout::render
