---
# The manual as a site with search:  mkdocs serve,  or  mkdocs build  for build/manual.
site_name: pgmahout
site_dir: build/manual
strict: true
use_directory_urls: false
theme:
  name: material
  font: false # they would come from another site
  features: [navigation.sections, search.highlight]
markdown_extensions:
  - toc: {permalink: true}
hooks: [cmake/manual_pages.py]
