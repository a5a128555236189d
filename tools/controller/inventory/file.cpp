#include "controller/inventory/file.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>

#include "controller/inventory/file.hpp"

namespace pgmahout::inventory {

namespace {

// Closes the file on every return path.
class Descriptor {
 public:
  explicit Descriptor(int number) : number_(number) {}
  ~Descriptor() {
    if (number_ >= 0) ::close(number_);
  }
  Descriptor(const Descriptor&) = delete;
  Descriptor& operator=(const Descriptor&) = delete;
  [[nodiscard]] int number() const { return number_; }

 private:
  int number_;
};

model::Error cannot_read(const std::filesystem::path& path, const std::string& why) {
  return {.kind = model::ErrorKind::invalid,
          .what = "cannot read it: " + why,
          .where = model::SourcePosition{path.string()}};
}

model::Result<std::string> read_all(int descriptor, const std::filesystem::path& path) {
  std::string text;
  std::string block(std::size_t{64} * 1024, '\0');
  for (;;) {
    const ssize_t count = ::read(descriptor, block.data(), block.size());
    if (count < 0 && errno == EINTR) continue;
    if (count < 0) return std::unexpected(cannot_read(path, std::strerror(errno)));
    if (count == 0) return text;
    text.append(block, 0, static_cast<std::size_t>(count));
    if (text.size() > kMaximumFileSize)
      return std::unexpected(cannot_read(path, "it is larger than 32 MiB"));
  }
}

// Old programs end lines with a lone carriage return. YAML allows that, but yaml-cpp does not.
void end_lines_with_feeds(std::string& text) {
  for (auto at = text.find('\r'); at != std::string::npos; at = text.find('\r', at + 1))
    if (at + 1 == text.size() || text[at + 1] != '\n') text[at] = '\n';
}

int sequence_length(unsigned char first) {
  if (first < 0x80) return 1;
  if (first >= 0xC2 && first <= 0xDF) return 2;
  if (first >= 0xE0 && first <= 0xEF) return 3;
  if (first >= 0xF0 && first <= 0xF4) return 4;
  return 0;
}

bool is_scalar_value(std::uint32_t character, int length) {
  constexpr std::array<std::uint32_t, 5> kSmallest{0, 0, 0x80, 0x800, 0x10000};
  const bool surrogate = character >= 0xD800 && character <= 0xDFFF;
  return character >= kSmallest.at(static_cast<std::size_t>(length)) && !surrogate &&
         character <= 0x10FFFF;
}

// The printable characters of libyaml, which Ansible uses.
bool is_allowed(std::uint32_t character) {
  if (character == '\t' || character == '\n' || character == '\r' || character == 0x85) return true;
  if (character < 0x20 || (character >= 0x7F && character < 0xA0)) return false;
  return character != 0xFEFF && character != 0xFFFE && character != 0xFFFF;
}

std::string describe(const Decoded& decoded) {
  if (decoded.length == 0) return "this is not UTF-8";
  if (decoded.character == 0) return "there is a NUL byte";
  return "there is a control character (code " + std::to_string(decoded.character) + ")";
}

}  // namespace

model::Result<std::string> read_file(const std::filesystem::path& path) {
  if (path.native().find('\0') != std::string::npos)
    return std::unexpected(cannot_read(path, "its name holds a NUL byte"));
  // O_NONBLOCK: opening a FIFO without a writer would block forever.
  const Descriptor file(::open(path.c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC | O_NOCTTY));
  if (file.number() < 0) return std::unexpected(cannot_read(path, std::strerror(errno)));
  struct stat status{};
  if (::fstat(file.number(), &status) != 0)
    return std::unexpected(cannot_read(path, std::strerror(errno)));
  if (S_ISDIR(status.st_mode))
    return std::unexpected(cannot_read(path, "it is a directory, not a file"));
  if (!S_ISREG(status.st_mode))
    return std::unexpected(cannot_read(path, "it is not a regular file"));
  return read_all(file.number(), path);
}

model::Result<std::string> checked_text(std::string text, const std::string& file) {
  if (text.starts_with("\xFF\xFE") || text.starts_with("\xFE\xFF"))
    return std::unexpected(
        model::Error{.kind = model::ErrorKind::invalid,
                     .what = "this is UTF-16, which Windows and spreadsheets call Unicode",
                     .hint = "save the file as UTF-8 text",
                     .where = model::SourcePosition{file, 1, 1}});
  if (text.starts_with(kByteOrderMark)) text.erase(0, kByteOrderMark.size());
  end_lines_with_feeds(text);
  const auto wrong = find_forbidden(text);
  if (!wrong) return text;
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::invalid,
                   .what = wrong->what,
                   .hint = "save the file as UTF-8 text",
                   .where = model::SourcePosition{file, wrong->line, wrong->column}});
}

Decoded decode(std::string_view text) {
  const auto first = static_cast<unsigned char>(text.front());
  const int length = sequence_length(first);
  if (length == 0 || text.size() < static_cast<std::size_t>(length)) return {};
  constexpr std::array<std::uint32_t, 5> kFirstBits{0, 0x7F, 0x1F, 0x0F, 0x07};
  std::uint32_t character = first & kFirstBits.at(static_cast<std::size_t>(length));
  for (const char next : text.substr(1, static_cast<std::size_t>(length) - 1)) {
    const auto byte = static_cast<unsigned char>(next);
    if ((byte & 0xC0U) != 0x80U) return {};
    character = (character << 6U) | (byte & 0x3FU);
  }
  if (!is_scalar_value(character, length)) return {};
  return {character, length};
}

std::optional<Forbidden> find_forbidden(std::string_view text) {
  int line = 1;
  int column = 1;
  while (!text.empty()) {
    const Decoded decoded = decode(text);
    if (decoded.length == 0 || !is_allowed(decoded.character))
      return Forbidden{describe(decoded), line, column};
    column = decoded.character == '\n' ? 1 : column + 1;
    line += decoded.character == '\n' ? 1 : 0;
    text.remove_prefix(static_cast<std::size_t>(decoded.length));
  }
  return std::nullopt;
}

}  // namespace pgmahout::inventory
