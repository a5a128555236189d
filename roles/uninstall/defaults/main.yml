---
uninstall_destroys: false
