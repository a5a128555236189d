---
nodes: [postgres1, postgres2, postgres3]
