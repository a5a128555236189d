---
nodes: [postgres1, postgres2, postgres3]
standbys_lost: degrade
