# The program generates its own shell completions, so they cover every option.
function(install_completion shell folder name)
  set(script ${CMAKE_CURRENT_BINARY_DIR}/completion.${shell})
  add_custom_command(OUTPUT ${script} COMMAND pgmahout completion ${shell} > ${script} DEPENDS pgmahout VERBATIM)
  add_custom_target(completion_${shell} ALL DEPENDS ${script})
  install_for_people(FILES ${script} DESTINATION ${CMAKE_INSTALL_DATADIR}/${folder} RENAME ${name})
endfunction()

install_completion(bash bash-completion/completions pgmahout)
install_completion(zsh zsh/vendor-completions _pgmahout)
install_completion(fish fish/vendor_completions.d pgmahout.fish)

# The manual pages are generated from the commands' help too.
set(manual ${CMAKE_CURRENT_BINARY_DIR}/manual)
add_custom_command(OUTPUT ${manual}/pgmahout.1 COMMAND pgmahout manual ${manual} DEPENDS pgmahout VERBATIM)
add_custom_target(manual ALL DEPENDS ${manual}/pgmahout.1)
install_for_people(DIRECTORY ${manual}/ DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
