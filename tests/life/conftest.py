import pytest

pytest.register_assert_rewrite("aged", "accounts")
