include(GNUInstallDirs)
include(../cmake/EmbedTemplates.cmake)

# Three libraries, by where the code runs: core on both sides, node and controller on one each.
file(GLOB_RECURSE CORE_SOURCES CONFIGURE_DEPENDS core/*.cpp)
add_library(pgmahout_core STATIC ${CORE_SOURCES} ${PGMAHOUT_TEMPLATES_CPP}
  ${CMAKE_SOURCE_DIR}/cmake/fmt.cpp ${CMAKE_SOURCE_DIR}/cmake/spdlog.cpp)
# Unity builds merge sources to save compile and lint time; the third-party sources are excluded.
set_source_files_properties(${CMAKE_SOURCE_DIR}/cmake/fmt.cpp ${CMAKE_SOURCE_DIR}/cmake/spdlog.cpp
  PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
target_include_directories(pgmahout_core PUBLIC core .)
target_link_libraries(pgmahout_core PUBLIC pgmahout_options pgmahout_dependencies)
target_compile_definitions(pgmahout_core PUBLIC PGMAHOUT_VERSION="${PROJECT_VERSION}")

file(GLOB_RECURSE NODE_SOURCES CONFIGURE_DEPENDS node/*.cpp)
file(GLOB PROGRAM_SOURCES CONFIGURE_DEPENDS node/programs/*.cpp)
file(GLOB PRELOAD_SOURCES node/programs/preload/*.cpp)
list(REMOVE_ITEM NODE_SOURCES ${PROGRAM_SOURCES} ${PRELOAD_SOURCES})
add_library(pgmahout_node STATIC ${NODE_SOURCES})
target_link_libraries(pgmahout_node PUBLIC pgmahout_core PRIVATE PkgConfig::LIBCURL PkgConfig::SECCOMP)

file(GLOB_RECURSE CONTROLLER_SOURCES CONFIGURE_DEPENDS controller/*.cpp)
file(GLOB COMMAND_SOURCES CONFIGURE_DEPENDS controller/commands/*.cpp)
list(REMOVE_ITEM CONTROLLER_SOURCES ${COMMAND_SOURCES})
add_library(pgmahout_controller STATIC ${CONTROLLER_SOURCES} ${PGMAHOUT_SCRIPTS_CPP})
target_link_libraries(pgmahout_controller PUBLIC pgmahout_core PRIVATE PkgConfig::LIBCURL)

# The user commands go into both packages, because they also work on a node.
macro(install_for_people)
  install(${ARGV} COMPONENT controller)
  install(${ARGV} COMPONENT node)
endmacro()

# The command-line tool.
add_executable(pgmahout ${COMMAND_SOURCES})
target_link_libraries(pgmahout PRIVATE pgmahout_controller)
install_for_people(TARGETS pgmahout DESTINATION ${CMAKE_INSTALL_BINDIR})
include(../cmake/Completions.cmake)

# What Pgpool-II, PostgreSQL, systemd and sshd run on a node: one executable under all their names.
add_executable(on_node ${PROGRAM_SOURCES})
target_link_libraries(on_node PRIVATE pgmahout_node PkgConfig::MICROHTTPD)
install(TARGETS on_node DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/pgmahout COMPONENT node)
foreach(name IN ITEMS failover follow_primary escalation de_escalation recovery_1st_stage
        pgpool_remote_start node guard backup metrics wake_clients)
  set(link ${CMAKE_CURRENT_BINARY_DIR}/${name})
  add_custom_command(TARGET on_node POST_BUILD
    COMMAND ${CMAKE_COMMAND} -E create_symlink on_node ${link} BYPRODUCTS ${link} VERBATIM)
  install(FILES ${link} DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/pgmahout COMPONENT node)
endforeach()

install(PROGRAMS node/programs/on_device.sh DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/pgmahout RENAME on_device
  COMPONENT node)

# pg_rewind and PostgreSQL load these, and have no sanitizers: so they get none of our options.
foreach(library IN ITEMS rewind_filter commit_guard)
  add_library(${library} MODULE node/programs/preload/${library}.cpp)
  set_target_properties(${library} PROPERTIES PREFIX "")
  add_dependencies(on_node ${library})
  install(TARGETS ${library} DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/pgmahout COMPONENT node)
endforeach()
target_link_libraries(rewind_filter PRIVATE PkgConfig::LIBPQ ${CMAKE_DL_LIBS})
target_sources(commit_guard PRIVATE node/programs/preload/pooled_sessions.cpp node/programs/preload/readers.cpp
  node/programs/preload/last_connections.cpp)
target_include_directories(commit_guard PRIVATE core)
target_compile_options(commit_guard PRIVATE -fno-exceptions)
target_link_options(commit_guard PRIVATE -nostdlib++ -static-libgcc)

# The distribution's tmpfiles and logrotate limit the files that grow on a node.
install(FILES node/programs/tmpfiles.conf DESTINATION lib/tmpfiles.d RENAME pgmahout.conf COMPONENT node)
install(FILES node/programs/logrotate.conf DESTINATION /etc/logrotate.d RENAME pgmahout COMPONENT node)

# What a newer system builds shall start on older nodes too.
if(NOT PGMAHOUT_SANITIZE)
  add_library(older_libc OBJECT ${CMAKE_SOURCE_DIR}/cmake/older_libc.cpp)
  target_link_libraries(pgmahout PRIVATE older_libc)
  target_link_libraries(on_node PRIVATE older_libc)
endif()
