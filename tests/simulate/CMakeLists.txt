# Simulated processes are fibers, which the sanitizers do not support. In sanitizer builds this target exists only for
# the linter.
find_package(Boost REQUIRED COMPONENTS context)
file(GLOB SIMULATE_SOURCES CONFIGURE_DEPENDS *.cpp)
add_executable(simulate ${SIMULATE_SOURCES})
set_target_properties(simulate PROPERTIES UNITY_BUILD_BATCH_SIZE 16)
target_link_libraries(simulate PRIVATE pgmahout_node pgmahout_controller Boost::context)
# Intercept the sync calls: a simulated host keeps only synced data when it loses power.
target_link_options(simulate PRIVATE -Wl,--wrap=fsync,--wrap=fdatasync)
