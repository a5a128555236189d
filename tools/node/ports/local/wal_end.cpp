#include "node/ports/local/wal_end.hpp"

#include <algorithm>
#include <array>
#include <cstring>
#include <fstream>
#include <optional>
#include <ranges>
#include <string>

#include "model/wal_file.hpp"

namespace pgmahout::ports::local {

namespace {

// The layouts of xlog_internal.h and xlogrecord.h, unchanged since PostgreSQL 9.5.
constexpr std::uint64_t kWalPage = 8192;
constexpr std::uint64_t kShortPageHeader = 24;
constexpr std::uint64_t kLongPageHeader = 40;  // on a file's first page
constexpr std::uint64_t kRecordHeader = 24;

template <typename Number>
Number number_at(const std::string& bytes, std::size_t offset) {
  Number number = 0;
  if (offset + sizeof number <= bytes.size()) std::memcpy(&number, &bytes[offset], sizeof number);
  return number;
}

std::uint64_t aligned(std::uint64_t position) { return (position + 7) / 8 * 8; }

// CRC-32C, before its final inversion.
std::uint32_t add_to_checksum(std::uint32_t sum, std::string_view bytes) {
  static constexpr auto kTable = [] {
    std::array<std::uint32_t, 256> table{};
    for (std::uint32_t index = 0; index < table.size(); ++index) {
      auto value = index;
      for (int bit = 0; bit < 8; ++bit) value = (value >> 1U) ^ ((value & 1U) * 0x82F63B78U);
      table.at(index) = value;
    }
    return table;
  }();
  for (const char byte : bytes)
    sum = kTable.at((sum ^ static_cast<unsigned char>(byte)) & 0xFFU) ^ (sum >> 8U);
  return sum;
}

// The sum covers the data, and then the header up to the sum itself.
bool has_right_checksum(const std::string& record) {
  constexpr std::size_t kSumAt = 20;
  const std::string_view bytes = record;
  const auto sum = add_to_checksum(~0U, bytes.substr(kRecordHeader));
  return ~add_to_checksum(sum, bytes.substr(0, kSumAt)) == number_at<std::uint32_t>(record, kSumAt);
}

class WalPages {
 public:
  WalPages(std::filesystem::path directory, model::Timeline timeline, std::uint64_t segment_bytes)
      : directory_(std::move(directory)), timeline_(timeline), segment_bytes_(segment_bytes) {}

  [[nodiscard]] std::uint64_t end_after(std::uint64_t from) const {
    const auto first = from - from % kWalPage;
    if (page(first).empty()) return from;
    const auto limit = last_page(first) + kWalPage;
    return end_of_records(late_record(from, limit - kWalPage), limit);
  }

  // Goes back page by page, until a whole record begins on one.
  [[nodiscard]] std::optional<std::uint64_t> end_of_whole_records(SegmentRange range) const {
    for (auto number = range.last + 1; number-- > range.first;)
      for (auto index = pages_in(number); index-- > 0;) {
        const auto position = number * segment_bytes_ + index * kWalPage;
        const auto offset =
            aligned(header_at(position) + number_at<std::uint32_t>(page(position), 16));
        auto end = offset < kWalPage ? end_of_record(position + offset) : std::nullopt;
        for (auto next = end; next; next = end_of_record(*next)) end = next;
        if (end) return end;
      }
    return std::nullopt;
  }

 private:
  // pg_receivewal writes a file from its beginning, over zeros.
  [[nodiscard]] std::uint64_t pages_in(std::uint64_t segment) const {
    const auto indexes =
        std::views::iota(std::uint32_t{0}, static_cast<std::uint32_t>(segment_bytes_ / kWalPage));
    const auto is_written = [&](std::uint64_t index) {
      return !page(segment * segment_bytes_ + index * kWalPage).empty();
    };
    return static_cast<std::uint64_t>(std::ranges::partition_point(indexes, is_written) -
                                      indexes.begin());
  }

  [[nodiscard]] std::optional<std::uint64_t> end_of_record(std::uint64_t position) const {
    const auto begin = position + header_at(position);
    const std::uint64_t length = number_at<std::uint32_t>(record_header(begin), 0);
    if (length < kRecordHeader) return std::nullopt;
    std::string record;
    for (position = begin; record.size() < length;) {
      position += header_at(position);
      const auto offset = position % kWalPage;
      const auto bytes = page(position - offset);
      if (bytes.empty()) return std::nullopt;
      const auto here = std::min(length - record.size(), kWalPage - offset);
      record.append(bytes, offset, here);
      position += here;
    }
    if (!has_right_checksum(record)) return std::nullopt;
    return is_switch(record) ? (position + segment_bytes_ - 1) / segment_bytes_ * segment_bytes_
                             : aligned(position);
  }

  // Empty unless the page names this position: a recycled file has the pages of an earlier one.
  [[nodiscard]] std::string page(std::uint64_t position) const {
    const auto name = model::wal_name({timeline_, position / segment_bytes_}, segment_bytes_);
    const auto bytes = read_segment(directory_ / name, position % segment_bytes_, kWalPage);
    return number_at<std::uint64_t>(bytes, 8) == position ? bytes : "";
  }

  [[nodiscard]] std::uint64_t header_at(std::uint64_t position) const {
    if (position % kWalPage != 0) return 0;
    return position % segment_bytes_ == 0 ? kLongPageHeader : kShortPageHeader;
  }

  // After a switch of files the rest of a file is empty, so whole files are skipped first.
  [[nodiscard]] std::uint64_t last_page(std::uint64_t last) const {
    for (auto next = (last / segment_bytes_ + 1) * segment_bytes_; !page(next).empty();
         next += segment_bytes_)
      last = next;
    while (!page(last + kWalPage).empty()) last += kWalPage;
    return last;
  }

  // A record that begins before the last page, whose end may hold bytes of the file's former life.
  [[nodiscard]] std::uint64_t late_record(std::uint64_t from, std::uint64_t last) const {
    for (auto position = last - kWalPage; position > from; position -= kWalPage) {
      const auto bytes = page(position);
      // The file before was switched, so the next one begins with a record.
      if (bytes.empty()) return position + kWalPage;
      const auto offset = aligned(header_at(position) + number_at<std::uint32_t>(bytes, 16));
      if (offset < kWalPage) return position + offset;
    }
    return from;
  }

  [[nodiscard]] std::uint64_t skip(std::uint64_t position, std::uint64_t bytes) const {
    while (bytes > 0) {
      position += header_at(position);
      const auto here = std::min(bytes, kWalPage - position % kWalPage);
      position += here;
      bytes -= here;
    }
    return position;
  }

  // Shorter if the next page is not there.
  [[nodiscard]] std::string record_header(std::uint64_t position) const {
    const auto offset = position % kWalPage;
    const auto next = position - offset + kWalPage;
    auto bytes = page(position - offset);
    bytes.erase(0, offset);
    if (bytes.size() < kRecordHeader) bytes += page(next).erase(0, header_at(next));
    return bytes;
  }

  [[nodiscard]] std::uint64_t end_of_records(std::uint64_t end, std::uint64_t limit) const {
    for (std::uint64_t previous = 0; end < limit;) {
      const auto begin = end + header_at(end);
      const auto header = record_header(begin);
      const std::uint64_t length = number_at<std::uint32_t>(header, 0);
      if (length < kRecordHeader) return end;
      if (header.size() < kRecordHeader) return limit;
      if (previous != 0 && number_at<std::uint64_t>(header, 8) != previous) return end;
      previous = begin;
      end = aligned(skip(begin, length));
      if (is_switch(header) && end <= limit) {
        end = (end + segment_bytes_ - 1) / segment_bytes_ * segment_bytes_;
        if (end >= limit) return end;
      }
    }
    return limit;
  }

  // XLOG_SWITCH of RM_XLOG_ID: it reaches to the end of its file.
  [[nodiscard]] static bool is_switch(const std::string& header) {
    return number_at<std::uint8_t>(header, 17) == 0 &&
           (number_at<std::uint8_t>(header, 16) & 0xF0U) == 0x40;
  }

  std::filesystem::path directory_;
  model::Timeline timeline_;
  std::uint64_t segment_bytes_;
};

}  // namespace

// The third attempt finds a file that pg_receivewal has just renamed.
std::string read_segment(const std::filesystem::path& file, std::uint64_t offset,
                         std::uint64_t length) {
  for (const auto& path : {file.string(), file.string() + ".partial", file.string()}) {
    std::ifstream stream(path, std::ios::binary);
    if (!stream) continue;
    std::string bytes(length, '\0');
    stream.seekg(static_cast<std::streamoff>(offset));
    stream.read(bytes.data(), static_cast<std::streamsize>(length));
    return stream ? bytes : "";
  }
  return "";
}

bool holds_same_wal(const std::filesystem::path& one, const std::filesystem::path& other) {
  const auto first = read_segment(one, 0, kWalPage);
  const auto begin = number_at<std::uint64_t>(first, 8);
  const auto segment_bytes = number_at<std::uint32_t>(first, 32);
  for (std::uint64_t offset = 0; offset < segment_bytes; offset += kWalPage) {
    const std::array pages{read_segment(one, offset, kWalPage),
                           read_segment(other, offset, kWalPage)};
    const auto is_written = [&](const std::string& page) {
      return number_at<std::uint64_t>(page, 8) == begin + offset;
    };
    if (pages[0].empty() || pages[1].empty()) return false;
    if (pages[0] != pages[1] && std::ranges::any_of(pages, is_written)) return false;
  }
  return segment_bytes > 0;
}

std::optional<model::Lsn> last_record_end(const std::filesystem::path& directory,
                                          model::Timeline timeline, SegmentRange range,
                                          std::uint64_t segment_bytes) {
  const auto end = WalPages(directory, timeline, segment_bytes).end_of_whole_records(range);
  return end ? std::optional(model::Lsn{*end}) : std::nullopt;
}

model::Lsn wal_end(const std::filesystem::path& pg_wal, const model::WalPosition& from,
                   std::uint64_t segment_bytes) {
  if (segment_bytes < kWalPage) return from.lsn;
  return {std::max(from.lsn.bytes,
                   WalPages(pg_wal, from.timeline, segment_bytes).end_after(from.lsn.bytes))};
}

}  // namespace pgmahout::ports::local
