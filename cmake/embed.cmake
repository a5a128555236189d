# Run as a script: writes OUTPUT from the *.mustache files of SOURCE_DIR, and from those in its folder "monitoring",
# which are taken as they are, as are two files of OF_ROLE. The file RUNBOOKS goes into the status page.
file(READ ${RUNBOOKS} runbooks)
file(GLOB templates ${SOURCE_DIR}/*.mustache ${SOURCE_DIR}/monitoring/*.* ${OF_ROLE}/rights.sql ${OF_ROLE}/try_configuration)
list(SORT templates)
set(entries "")
set(count 0)
foreach(path IN LISTS templates)
  get_filename_component(name ${path} NAME)
  string(REGEX REPLACE "[.]mustache$" "" name ${name})
  file(READ ${path} text)
  string(REPLACE "<!-- The build puts docs/runbooks.md here. -->" "${runbooks}" text "${text}")
  string(APPEND entries "    {\"${name}\", R\"__template__(${text})__template__\"},\n")
  math(EXPR count "${count} + 1")
endforeach()
file(WRITE ${OUTPUT}
"#include \"render/embedded_templates.hpp\"

#include <array>

namespace pgmahout::render {

namespace {
constexpr std::array<EmbeddedTemplate, ${count}> kTemplates{{
${entries}}};
}  // namespace

std::span<const EmbeddedTemplate> embedded_templates() { return kTemplates; }

}  // namespace pgmahout::render
")
