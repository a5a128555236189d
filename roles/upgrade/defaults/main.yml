---
# Every variable of this role is required: see meta/argument_specs.yml.
