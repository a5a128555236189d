# Makes one C++ source of templates/*.mustache, so that a single binary renders everything and no
# file can be missing or out of step with the code on the machine that renders.
set(PGMAHOUT_TEMPLATES_CPP ${CMAKE_BINARY_DIR}/generated/embedded_templates.cpp)
file(GLOB PGMAHOUT_TEMPLATES CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/templates/*.mustache
     ${CMAKE_SOURCE_DIR}/templates/monitoring/*)
add_custom_command(
  OUTPUT ${PGMAHOUT_TEMPLATES_CPP}
  COMMAND ${CMAKE_COMMAND} -DOUTPUT=${PGMAHOUT_TEMPLATES_CPP}
          -DSOURCE_DIR=${CMAKE_SOURCE_DIR}/templates
          -P ${CMAKE_SOURCE_DIR}/cmake/embed.cmake
  DEPENDS ${PGMAHOUT_TEMPLATES} ${CMAKE_SOURCE_DIR}/cmake/embed.cmake
  COMMENT "Embedding the templates")

# Embeds the node check that the roles and "pgmahout preflight" share.
set(PGMAHOUT_OBSTACLES_CPP ${CMAKE_BINARY_DIR}/generated/obstacles_program.cpp)
set(obstacles ${CMAKE_SOURCE_DIR}/roles/cluster_state/module_utils/pgmahout_obstacles.py)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${obstacles})
file(READ ${obstacles} obstacles_text)
file(CONFIGURE OUTPUT ${PGMAHOUT_OBSTACLES_CPP} @ONLY CONTENT
"#include \"controller/observe/obstacles_program.hpp\"

namespace pgmahout::observe {

std::string_view obstacles_program() { return R\"__program__(@obstacles_text@)__program__\"; }

}  // namespace pgmahout::observe
")
