"""A cluster under faults as its clients see it: gaps, writers and lost rows."""
