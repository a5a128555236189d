# One interface target that every target of ours links: warnings and sanitizers in one place.
add_library(pgmahout_options INTERFACE)
# Designated initializers name what differs from the defaults; the rest is meant to be left out.
target_compile_options(pgmahout_options INTERFACE
  -Wall -Wextra -Wconversion -Wshadow -Wpedantic -Wno-missing-field-initializers)
# Keep the checkout's path out of the objects, so that the same code gives the same object.
target_compile_options(pgmahout_options INTERFACE -ffile-prefix-map=${CMAKE_SOURCE_DIR}/=)
# The tests run on x86, where char is signed. On ARM it would not be.
if(CMAKE_SYSTEM_PROCESSOR STREQUAL "aarch64")
  target_compile_options(pgmahout_options INTERFACE -fsigned-char -Wno-psabi)
endif()
if(PGMAHOUT_WERROR)
  target_compile_options(pgmahout_options INTERFACE -Werror)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # Depending on what it inlines, GCC takes the value of an empty std::optional for used.
  target_compile_options(pgmahout_options INTERFACE -Wno-maybe-uninitialized)
endif()
if(PGMAHOUT_SANITIZE)
  # float-cast-overflow is undefined behaviour that "undefined" leaves out.
  target_compile_options(pgmahout_options INTERFACE
    -fsanitize=address,undefined,float-cast-overflow -fno-sanitize-recover=all -fno-omit-frame-pointer)
  target_link_options(pgmahout_options INTERFACE -fsanitize=address,undefined)
endif()
