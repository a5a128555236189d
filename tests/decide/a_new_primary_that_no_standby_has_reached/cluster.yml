---
nodes: [postgres1, postgres2, postgres3]
synchronous: "off"
durability: preferred
