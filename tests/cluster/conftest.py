def pytest_addoption(parser):
    parser.addoption("--hold", type=float, metavar="SECONDS", help="for which the faults of tests/lab/faults last")
