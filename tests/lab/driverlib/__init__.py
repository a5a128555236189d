"""The parts of test_drivers."""
