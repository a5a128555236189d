---
adoption_os_user: postgres
adoption_restart: false
adoption_secure_logging: true
adoption_standbys: []
adoption_manifest: []
