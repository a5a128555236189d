---
why: Positions cannot be compared while every standby still receives WAL.
elect: nobody
excluded: [postgres2, postgres3]
