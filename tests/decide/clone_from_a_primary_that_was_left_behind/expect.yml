---
why: The only writer is an old primary. A copy of it would replace the newer data.
copy_from: refused
says:
  copy_from: [postgres1, lacks]
