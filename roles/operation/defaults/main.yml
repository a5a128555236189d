---
operation_command: ""
operation_words: []
operation_timeout: 0
operation_only_look: false
operation_retries: 0
