#include "node/ports/local/wal_end.hpp"

#include <algorithm>
#include <cstring>
#include <fstream>
#include <optional>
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

 private:
  // Empty unless the page names this position: a recycled file has the pages of an earlier one.
  [[nodiscard]] std::string page(std::uint64_t position) const {
    std::ifstream file(
        directory_ / model::wal_name({timeline_, position / segment_bytes_}, segment_bytes_),
        std::ios::binary);
    std::string bytes(kWalPage, '\0');
    file.seekg(static_cast<std::streamoff>(position % segment_bytes_));
    file.read(bytes.data(), kWalPage);
    return file && number_at<std::uint64_t>(bytes, 8) == position ? bytes : "";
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

model::Lsn wal_end(const std::filesystem::path& pg_wal, const model::WalPosition& from,
                   std::uint64_t segment_bytes) {
  if (segment_bytes < kWalPage) return from.lsn;
  return {std::max(from.lsn.bytes,
                   WalPages(pg_wal, from.timeline, segment_bytes).end_after(from.lsn.bytes))};
}

}  // namespace pgmahout::ports::local
