"""Values that must exist, such as the row that a stored id refers to."""


class MissingValue(AssertionError):
    """A value that must exist is None."""


def expect[T](value: T | None) -> T:
    """Returns the value, and raises `MissingValue` if it is None.

    None is a bug here, so never pass a value that depends on a user's input.
    """
    if value is None:
        raise MissingValue("a value that must exist is missing")
    return value
