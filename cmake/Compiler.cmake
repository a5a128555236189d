# The compiler is GCC 16 or newer. Clang builds only for the sanitizers and the linter, with GCC's C++ library.
set(oldest_gcc 16)
if(CMAKE_CROSSCOMPILING)
  set(oldest_gcc 15) # cross compilers are packaged later
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS oldest_gcc)
  message(FATAL_ERROR "pgmahout needs GCC ${oldest_gcc} or newer, and ${CMAKE_CXX_COMPILER} is ${CMAKE_CXX_COMPILER_VERSION}. "
    "Remove ${CMAKE_BINARY_DIR}, which remembers that compiler, and run ./package.")
endif()

if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  # By itself, Clang takes the library of the distribution's GCC, which may be older.
  find_program(PGMAHOUT_GCC NAMES $ENV{CXX} g++ REQUIRED)
  execute_process(COMMAND ${PGMAHOUT_GCC} -print-libgcc-file-name OUTPUT_VARIABLE libgcc COMMAND_ERROR_IS_FATAL ANY)
  cmake_path(GET libgcc PARENT_PATH gcc_directory)
  add_compile_options(--gcc-install-dir=${gcc_directory})
  add_link_options(--gcc-install-dir=${gcc_directory})
  set(CMAKE_BUILD_RPATH ${gcc_directory})
else()
  # The nodes have an older C++ library than the compiler.
  add_link_options(-static-libstdc++ -static-libgcc)
endif()

# Without this, a GCC that was built for old systems times each wait by the wall clock, as conda-forge's does.
# A clock that is set back by an hour would then stop the guard for an hour.
add_compile_definitions(_GLIBCXX_USE_PTHREAD_COND_CLOCKWAIT=1)
