#pragma once

#include <doctest/doctest.h>

#include <cstdlib>
#include <fstream>
#include <sstream>
#include <string>

#include "source_directory.hpp"

namespace pgmahout::test {

/// "FILE:LINE: was ..., is ..." of the first line that differs; empty when none does.
inline std::string first_difference(const std::string& file, const std::string& before,
                                    const std::string& now) {
  if (before == now) return "";
  std::istringstream old_lines(before);
  std::istringstream new_lines(now);
  std::string was;
  std::string is;
  std::size_t line = 0;
  do {
    ++line;
    was = std::getline(old_lines, was) ? was : "(the end)";
    is = std::getline(new_lines, is) ? is : "(the end)";
  } while (was == is && old_lines && new_lines);
  return file + ":" + std::to_string(line) + ": was " + was + ", is " + is;
}

/// Compares a text with a reviewed file. PGMAHOUT_UPDATE_GOLDEN=1 rewrites the file.
inline void check_golden(const std::string& text, const std::string& file) {
  const std::string path = source_directory() + "/" + file;
  if (std::getenv("PGMAHOUT_UPDATE_GOLDEN") != nullptr) std::ofstream(path) << text;
  std::ostringstream golden;
  golden << std::ifstream(path).rdbuf();
  CHECK(first_difference(file, golden.str(), text) == "");
}

}  // namespace pgmahout::test
