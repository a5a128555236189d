# Run by cpack before packing: puts the node package inside the controller's, so that users need only one file.
if(CPACK_COMPONENTS_ALL STREQUAL "node")
  return()
endif()
set(folder ${CPACK_TEMPORARY_DIRECTORY}/controller${CPACK_PACKAGING_INSTALL_PREFIX}/lib/pgmahout)
get_filename_component(programs ${CMAKE_COMMAND} DIRECTORY)
execute_process(
  COMMAND ${programs}/cpack -G ${CPACK_GENERATOR} -D CPACK_COMPONENTS_ALL=node -B ${CPACK_TEMPORARY_DIRECTORY}/carried
          --config ${CPACK_OUTPUT_CONFIG_FILE}
  OUTPUT_QUIET COMMAND_ERROR_IS_FATAL ANY)
file(GLOB packages ${CPACK_TEMPORARY_DIRECTORY}/carried/*.*)
file(COPY ${packages} DESTINATION ${folder})
