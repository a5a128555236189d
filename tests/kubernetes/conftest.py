import pytest

pytest.register_assert_rewrite("manifests", "api_server", "pods")
