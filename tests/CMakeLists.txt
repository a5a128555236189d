find_path(DOCTEST_INCLUDE_DIR doctest/doctest.h REQUIRED)
file(GLOB_RECURSE UNIT_SOURCES CONFIGURE_DEPENDS unit/*.cpp)
add_executable(unit_tests ${UNIT_SOURCES})
# All tests share one anonymous namespace, so fewer of them fit into a unit.
set_target_properties(unit_tests PROPERTIES UNITY_BUILD_BATCH_SIZE 16)
# Not in the unity build: main.cpp defines doctest's implementation macro, and source_directory.cpp depends on the
# checkout's path.
set_source_files_properties(unit/main.cpp unit/source_directory.cpp
  PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
set_source_files_properties(unit/source_directory.cpp
  PROPERTIES COMPILE_DEFINITIONS PGMAHOUT_SOURCE_DIR="${CMAKE_SOURCE_DIR}")
# clang-tidy reads its settings from beside the source file, and a unity build generates its sources here.
configure_file(unit/.clang-tidy ${CMAKE_CURRENT_BINARY_DIR}/.clang-tidy COPYONLY)
target_include_directories(unit_tests SYSTEM PRIVATE ${DOCTEST_INCLUDE_DIR})
target_include_directories(unit_tests PRIVATE unit)
target_link_libraries(unit_tests PRIVATE pgmahout_controller pgmahout_node)
# Optimising the tests would take longer than they run.
target_compile_options(unit_tests PRIVATE -O0)
# With Clang, doctest includes <ciso646>, which GCC's library answers with a #warning.
target_compile_options(unit_tests PRIVATE $<$<CXX_COMPILER_ID:Clang>:-Wno-cpp>)
add_test(NAME unit COMMAND unit_tests)

if(PGMAHOUT_FUZZ)
  # The fuzzer gets no coverage feedback from code that is not instrumented.
  foreach(library pgmahout_core pgmahout_controller pgmahout_node)
    target_compile_options(${library} PRIVATE -fsanitize=fuzzer-no-link)
  endforeach()
  add_executable(inventory_fuzz fuzz/inventory_fuzz.cpp)
  add_executable(answers_fuzz fuzz/answers_fuzz.cpp fuzz/agent.cpp fuzz/records.cpp)
  target_include_directories(answers_fuzz PRIVATE fuzz unit)
  foreach(fuzzer inventory_fuzz answers_fuzz)
    target_link_libraries(${fuzzer} PRIVATE pgmahout_controller pgmahout_node)
    target_compile_options(${fuzzer} PRIVATE -fsanitize=fuzzer)
    target_link_options(${fuzzer} PRIVATE -fsanitize=fuzzer)
  endforeach()
endif()
