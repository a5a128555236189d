# Read by cpack: the oldest C library that the executables start with, by the versions of their symbols.
# It depends on the system that built them.
execute_process(COMMAND ${CPACK_OBJDUMP_EXECUTABLE} -p ${CPACK_PGMAHOUT_PROGRAMS}
  OUTPUT_VARIABLE headers COMMAND_ERROR_IS_FATAL ANY)

string(REGEX MATCHALL " GLIBC_[0-9.]+" versions "${headers}")
list(TRANSFORM versions REPLACE ".*_" "")
list(SORT versions COMPARE NATURAL)
list(POP_BACK versions libc)
string(PREPEND CPACK_DEBIAN_PACKAGE_DEPENDS "libc6 (>= ${libc}), ")
string(PREPEND CPACK_DEBIAN_NODE_PACKAGE_DEPENDS "libc6 (>= ${libc}), ")
