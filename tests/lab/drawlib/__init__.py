"""Faults that are drawn from a seed, and the one judge of them all."""
