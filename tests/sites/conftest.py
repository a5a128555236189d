import pytest

pytest.register_assert_rewrite("foreign", "two_sites")
