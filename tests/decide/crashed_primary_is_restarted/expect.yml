---
why: A crashed server restarts in seconds if one other node confirms that there was no promotion.
gate: open
