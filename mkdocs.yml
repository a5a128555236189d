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
nav:
  - Start: index.md
  - Tutorial: tutorial.md
  - Tasks:
      - getting-started.md
      - machines.md
      - adopt.md
      - inventory.md
      - databases.md
      - connecting.md
      - entrance.md
      - access.md
      - operations.md
      - backup.md
      - monitoring.md
      - runbooks.md
      - troubleshooting.md
      - nodes.md
      - witness.md
      - tags.md
      - logical-replication.md
      - upgrading.md
      - operating-system.md
      - major-versions.md
      - second-site.md
      - kubernetes.md
      - uninstall.md
  - Explanation:
      - architecture.md
      - failover.md
      - healing.md
      - stacks.md
      - sizing.md
      - security.md
      - performance.md
      - internals.md
      - pgpool.md
  - Reference:
      - settings.md
      - checks.md
      - exit-codes.md
      - platforms.md
      - dependencies.md
      - Faults with Pgpool-II: fault-matrix.md
      - Faults with Patroni: fault-matrix-patroni.md
