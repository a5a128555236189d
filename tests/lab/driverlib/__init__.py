"""The parts of tests/cluster/test_drivers.py."""
