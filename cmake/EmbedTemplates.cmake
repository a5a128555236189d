# Makes one C++ source of templates/*.mustache, so that a single binary renders everything and no
# file can be missing or out of step with the code on the machine that renders.
set(PGMAHOUT_TEMPLATES_CPP ${CMAKE_BINARY_DIR}/generated/embedded_templates.cpp)
file(GLOB PGMAHOUT_TEMPLATES CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/templates/*.mustache
     ${CMAKE_SOURCE_DIR}/templates/monitoring/*.*)
# The roles and the nodes' programs run the same query and the same trial of a configuration.
set(of_role ${CMAKE_SOURCE_DIR}/roles/postgresql/files)
# The status page carries the manual's runbooks, because an outage may include the way to the manual.
find_program(MARKDOWN_PY markdown_py REQUIRED)
set(runbooks ${CMAKE_BINARY_DIR}/generated/runbooks.html)
add_custom_command(
  OUTPUT ${runbooks}
  COMMAND ${MARKDOWN_PY} -x toc -x fenced_code -o html -f ${runbooks} ${CMAKE_SOURCE_DIR}/docs/runbooks.md
  DEPENDS ${CMAKE_SOURCE_DIR}/docs/runbooks.md)
add_custom_command(
  OUTPUT ${PGMAHOUT_TEMPLATES_CPP}
  COMMAND ${CMAKE_COMMAND} -DOUTPUT=${PGMAHOUT_TEMPLATES_CPP}
          -DSOURCE_DIR=${CMAKE_SOURCE_DIR}/templates -DRUNBOOKS=${runbooks} -DOF_ROLE=${of_role}
          -P ${CMAKE_SOURCE_DIR}/cmake/embed.cmake
  DEPENDS ${PGMAHOUT_TEMPLATES} ${of_role}/rights.sql ${of_role}/try_configuration ${runbooks}
          ${CMAKE_SOURCE_DIR}/cmake/embed.cmake
  COMMENT "Embedding the templates")

# Embeds the scripts of controller/observe/embedded_scripts.hpp. One contains the node check of the roles.
set(PGMAHOUT_SCRIPTS_CPP ${CMAKE_BINARY_DIR}/generated/embedded_scripts.cpp)
set(obstacles ${CMAKE_SOURCE_DIR}/roles/cluster_state/module_utils/pgmahout_obstacles.py)
file(GLOB scripts CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/tools/controller/scripts/*.sh
     ${CMAKE_SOURCE_DIR}/roles/cluster_facts/files/describe_host)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${obstacles} ${scripts})
file(READ ${obstacles} obstacles_text)
set(functions "")
foreach(path IN LISTS scripts)
  get_filename_component(name ${path} NAME_WE)
  file(READ ${path} text)
  string(REPLACE "# The build puts pgmahout_obstacles.py here." "${obstacles_text}" text "${text}")
  string(APPEND functions "std::string_view ${name}() { return R\"__script__(${text})__script__\"; }\n")
endforeach()
file(CONFIGURE OUTPUT ${PGMAHOUT_SCRIPTS_CPP} @ONLY CONTENT
"#include \"controller/observe/embedded_scripts.hpp\"

namespace pgmahout::scripts {

@functions@
}  // namespace pgmahout::scripts
")
