---
nodes: [postgres1, postgres2, postgres3, postgres4]
confirmations: 2
