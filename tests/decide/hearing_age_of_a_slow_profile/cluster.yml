---
nodes: [postgres1, postgres2, postgres3]
hearing_age: 3000
