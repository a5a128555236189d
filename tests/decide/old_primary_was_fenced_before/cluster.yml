---
nodes: [postgres1, postgres2, postgres3, postgres4, postgres5]
synchronous: "off"
durability: preferred
