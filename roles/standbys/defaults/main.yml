---
standbys_replace: false
standbys_allow_other_sorting: false
standbys_ready: true
standbys_streaming: false
standbys_secure_logging: true
standbys_name_primary: false
