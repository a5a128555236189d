---
why: A half-rewound directory is inconsistent. It is never started and never rewound again.
rejoin: clone
says: { rejoin: earlier rewind }
