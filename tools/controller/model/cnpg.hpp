#pragma once

#include <string>
#include <string_view>

// Facts of CloudNativePG 1.30.
namespace pgmahout::model {

/// Whether the operator sets or forbids that parameter, whose name is in lower case.
[[nodiscard]] bool is_fixed_by_cnpg(std::string_view parameter);

/// The tag of an image, or empty.
[[nodiscard]] std::string tag_of_image(const std::string& image);

}  // namespace pgmahout::model
