# Read by cpack: the oldest C and C++ libraries that the executables start with, by the versions of their symbols.
# These depend on the system that built them.
execute_process(COMMAND ${CPACK_OBJDUMP_EXECUTABLE} -p ${CPACK_PGMAHOUT_PROGRAMS}
  OUTPUT_VARIABLE headers COMMAND_ERROR_IS_FATAL ANY)

function(newest_symbol prefix result)
  string(REGEX MATCHALL " ${prefix}_[0-9.]+" versions "${headers}")
  list(TRANSFORM versions REPLACE ".*_" "")
  list(SORT versions COMPARE NATURAL)
  list(POP_BACK versions newest)
  set(${result} "${newest}" PARENT_SCOPE)
endfunction()

newest_symbol(GLIBC libc)
newest_symbol(GLIBCXX library)
newest_symbol(CXXABI abi)
set(bounds "libc6 (>= ${libc})")
if(library VERSION_GREATER 3.4.29 OR abi VERSION_GREATER 1.3.13)
  # The library of the compiler's own release has all that it uses.
  string(APPEND bounds ", libstdc++6 (>= ${CPACK_PGMAHOUT_COMPILER})")
elseif(library)
  string(APPEND bounds ", libstdc++6 (>= 11)")
endif()
string(PREPEND CPACK_DEBIAN_PACKAGE_DEPENDS "${bounds}, ")
string(PREPEND CPACK_DEBIAN_NODE_PACKAGE_DEPENDS "${bounds}, ")
