include(GNUInstallDirs)
include(../cmake/EmbedTemplates.cmake)
file(GLOB_RECURSE CORE_SOURCES CONFIGURE_DEPENDS core/*.cpp)
add_library(pgmahout_core STATIC ${CORE_SOURCES} ${PGMAHOUT_TEMPLATES_CPP} ${PGMAHOUT_OBSTACLES_CPP}
  ${CMAKE_SOURCE_DIR}/cmake/fmt.cpp ${CMAKE_SOURCE_DIR}/cmake/spdlog.cpp)
# Unity builds merge sources to save compile and lint time; the third-party sources are excluded.
set_source_files_properties(${CMAKE_SOURCE_DIR}/cmake/fmt.cpp ${CMAKE_SOURCE_DIR}/cmake/spdlog.cpp
  PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
target_include_directories(pgmahout_core PUBLIC core)
target_link_libraries(pgmahout_core PUBLIC pgmahout_options pgmahout_dependencies)
target_compile_definitions(pgmahout_core PUBLIC PGMAHOUT_VERSION="${PROJECT_VERSION}")

# The user commands go into both packages, because they also work on a node.
macro(install_for_people)
  install(${ARGV} COMPONENT controller)
  install(${ARGV} COMPONENT node)
endmacro()

# The command-line tool.
file(GLOB CLI_SOURCES CONFIGURE_DEPENDS pgmahout/*.cpp)
add_executable(pgmahout ${CLI_SOURCES})
target_link_libraries(pgmahout PRIVATE pgmahout_core)
install_for_people(TARGETS pgmahout DESTINATION ${CMAKE_INSTALL_BINDIR})
include(../cmake/Completions.cmake)

# What Pgpool-II, PostgreSQL, systemd and sshd run on a node: one executable under all their names.
file(GLOB NODE_SOURCES CONFIGURE_DEPENDS on_node/*.cpp)
add_executable(on_node ${NODE_SOURCES})
target_link_libraries(on_node PRIVATE pgmahout_core PkgConfig::MICROHTTPD)
install(TARGETS on_node DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/pgmahout COMPONENT node)
foreach(name IN ITEMS failover follow_primary escalation de_escalation recovery_1st_stage
        pgpool_remote_start node guard backup metrics)
  set(link ${CMAKE_CURRENT_BINARY_DIR}/${name})
  add_custom_command(TARGET on_node POST_BUILD
    COMMAND ${CMAKE_COMMAND} -E create_symlink on_node ${link} BYPRODUCTS ${link} VERBATIM)
  install(FILES ${link} DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/pgmahout COMPONENT node)
endforeach()

# The distribution's tmpfiles and logrotate limit the files that grow on a node.
install(FILES on_node/tmpfiles.conf DESTINATION lib/tmpfiles.d RENAME pgmahout.conf COMPONENT node)
install(FILES on_node/logrotate.conf DESTINATION /etc/logrotate.d RENAME pgmahout COMPONENT node)
