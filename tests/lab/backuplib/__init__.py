"""What tests/cluster/test_backups.py and tests/bench/restore play."""
