#pragma once

#include <string>

/// The top of the checkout. Only one source file is compiled with that path, because every such
/// file must be recompiled in each checkout.
std::string source_directory();
