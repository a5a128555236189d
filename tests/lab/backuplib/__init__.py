"""What tests/lab/test_backup and tests/bench/restore play."""
