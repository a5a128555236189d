# Two packages: "pgmahout" for the machine that sets clusters up, with the playbooks; and "pgmahout-node" for the nodes,
# which the first one carries inside (see CarryNodePackage.cmake).
set(CPACK_COMPONENTS_ALL controller node)
set(CPACK_COMPONENTS_GROUPING IGNORE)
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_RPM_COMPONENT_INSTALL ON)
set(CPACK_PACKAGE_NAME pgmahout)
set(CPACK_PACKAGE_VENDOR "pgmahout")
set(CPACK_PACKAGE_CONTACT "the pgmahout maintainers <maintainers@pgmahout.invalid>")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "${PROJECT_DESCRIPTION}")
set(CPACK_COMPONENT_CONTROLLER_DESCRIPTION
  "The command pgmahout with its playbooks and roles, which make a cluster of fresh machines and keep it.")
set(CPACK_COMPONENT_NODE_DESCRIPTION
  "What Pgpool-II, PostgreSQL, systemd and sshd run on a node of a cluster. The playbooks install it.")
set(CPACK_RESOURCE_FILE_LICENSE ${CMAKE_SOURCE_DIR}/LICENSE)
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS
  OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)
set(CPACK_STRIP_FILES ON)
set(CPACK_GENERATOR DEB)
find_program(RPMBUILD rpmbuild)
if(RPMBUILD)
  list(APPEND CPACK_GENERATOR RPM)
endif()

# The earliest packages had no revision and served both controller and nodes.
set(CPACK_DEBIAN_PACKAGE_RELEASE 2)
set(CPACK_DEBIAN_CONTROLLER_PACKAGE_NAME pgmahout)
set(CPACK_DEBIAN_NODE_PACKAGE_NAME pgmahout-node)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION database)
set(CPACK_DEBIAN_PACKAGE_HOMEPAGE "https://pgmahout.invalid")
# Written out, not taken from dpkg-shlibdeps: Ubuntu 24.04 and Debian 13 renamed libssh-4 and
# libssl3 for the 64-bit time_t transition, and the shared objects' names stayed the same.
# LibraryBounds.cmake adds the C library.
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS OFF)
set(CPACK_OBJDUMP_EXECUTABLE ${CMAKE_OBJDUMP})
set(CPACK_PGMAHOUT_PROGRAMS ${CMAKE_BINARY_DIR}/tools/pgmahout ${CMAKE_BINARY_DIR}/tools/on_node)
set(CPACK_DEBIAN_PACKAGE_DEPENDS
  "libssh-4 (>= 0.9) | libssh-4t64, libpq5 (>= 13), libssl3 | libssl3t64, libcurl4 | libcurl4t64, libcrypt1")
set(CPACK_DEBIAN_NODE_PACKAGE_DEPENDS
  "${CPACK_DEBIAN_PACKAGE_DEPENDS}, libmicrohttpd12 (>= 0.9.71) | libmicrohttpd12t64, libseccomp2 (>= 2.5)")
# Only recommended, because Ansible may be installed by other means. Older versions have too old an ansible-core.
set(CPACK_DEBIAN_CONTROLLER_PACKAGE_RECOMMENDS "ansible (>= 7.7), openssh-client, postgresql-client")
# On a machine that is both controller and node, the controller's command wins, because it must match the playbooks.
set(CPACK_DEBIAN_CONTROLLER_PACKAGE_REPLACES pgmahout-node)
set(CPACK_DEBIAN_CONTROLLER_PACKAGE_CONTROL_EXTRA ${CMAKE_CURRENT_LIST_DIR}/controller/prerm)
set(CPACK_DEBIAN_NODE_PACKAGE_RECOMMENDS logrotate)
set(CPACK_DEBIAN_NODE_PACKAGE_CONTROL_EXTRA ${CMAKE_CURRENT_LIST_DIR}/node/conffiles)

set(CPACK_RPM_PACKAGE_RELEASE 2)
set(CPACK_RPM_NODE_PACKAGE_NAME pgmahout-node)
set(CPACK_RPM_NODE_USER_FILELIST "%config(noreplace) /etc/logrotate.d/pgmahout")
# Only Debian's libcurl gives its symbols a version. EL's has the same ones without.
set(CPACK_RPM_SPEC_MORE_DEFINE "%define __requires_exclude CURL_OPENSSL")
set(CPACK_RPM_PACKAGE_LICENSE PostgreSQL)
set(CPACK_RPM_FILE_NAME RPM-DEFAULT)
set(CPACK_PROJECT_CONFIG_FILE ${CMAKE_CURRENT_LIST_DIR}/EachPackage.cmake)
set(CPACK_PRE_BUILD_SCRIPTS ${CMAKE_CURRENT_LIST_DIR}/CarryNodePackage.cmake)
include(CPack)
