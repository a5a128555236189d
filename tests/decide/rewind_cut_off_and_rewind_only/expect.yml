---
why: The data is half rewound, and copying is not allowed.
rejoin: refused
says: { rejoin: earlier rewind }
