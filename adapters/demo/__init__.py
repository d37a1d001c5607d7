"""The demonstration: an invented community, a tour through its half-year, and a clock that visitors move."""
