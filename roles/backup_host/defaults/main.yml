---
# Every variable of this role is required.
