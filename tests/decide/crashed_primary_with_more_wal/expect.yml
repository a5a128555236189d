---
why: It wrote past the fork before it died. The extra WAL on the old timeline does not count.
rejoin: rewind
