---
why: Its slot was lost and the WAL recycled. It would run forever and never stream.
rejoin: clone
