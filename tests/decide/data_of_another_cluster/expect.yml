---
why: The wrong disk was mounted. Its data is neither rewound nor deleted.
rejoin: refused
says: { rejoin: another cluster }
