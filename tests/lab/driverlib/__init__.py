"""Clients that use real database drivers."""
