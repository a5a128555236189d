include(GNUInstallDirs)
# Install the playbooks and roles where Ansible finds collections, so that the package provides "pgmahout.cluster.site".
set(PGMAHOUT_COLLECTION ${CMAKE_INSTALL_DATADIR}/ansible/collections/ansible_collections/pgmahout/cluster)
install(DIRECTORY callback_plugins meta playbooks plugins roles DESTINATION ${PGMAHOUT_COLLECTION}
  COMPONENT controller PATTERN __pycache__ EXCLUDE)
install(FILES README.md ansible.cfg galaxy.yml requirements.yml site.yml DESTINATION ${PGMAHOUT_COLLECTION}
  COMPONENT controller)

install(DIRECTORY docs DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/pgmahout COMPONENT controller)
install(FILES README.md CHANGELOG.md DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/pgmahout COMPONENT controller)
install(FILES LICENSE DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/pgmahout RENAME copyright COMPONENT controller)
install(FILES LICENSE DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/pgmahout-node RENAME copyright COMPONENT node)
