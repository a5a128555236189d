# Read by cpack itself, for each kind of package.

# Reproducible packages: repacking the same files gives the same checksum, so the nodes do not reinstall.
if(NOT DEFINED ENV{SOURCE_DATE_EPOCH})
  set(ENV{SOURCE_DATE_EPOCH} 1767225600)
endif()

# On EL only nodes are supported.
if(CPACK_GENERATOR STREQUAL "RPM")
  set(CPACK_COMPONENTS_ALL node)
endif()

include(${CMAKE_CURRENT_LIST_DIR}/LibraryBounds.cmake)
