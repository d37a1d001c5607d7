"""The demonstration: an invented community, a tour through its half-year, and a clock that visitors move."""

from adapters.demo.pages import Demo
from adapters.demo.stage import Stage, founding_clock

__all__ = ["Demo", "Stage", "founding_clock"]
