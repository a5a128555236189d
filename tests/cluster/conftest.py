def pytest_addoption(parser):
    parser.addoption("--seed", type=int, default=10, help="of the story `history` of the backups, and of `soak`")
    parser.addoption("--hold", type=float, metavar="SECONDS", help="for which the faults of tests/lab/faults last")
