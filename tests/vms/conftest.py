"""The cluster of the tests here runs in virtual machines."""
import pytest

pytest.register_assert_rewrite("machines")


@pytest.fixture(scope="module")
def cluster():
    import machines
    machines.start_libvirt()
    machines.bring_up()
