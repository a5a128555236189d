---
why: It cannot be rewound and may not be copied. This is reported instead of retried forever.
rejoin: refused
says: { rejoin: copied afresh }
