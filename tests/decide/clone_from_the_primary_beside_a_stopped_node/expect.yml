---
why: A stopped server is no second primary.
copy_from: postgres1
