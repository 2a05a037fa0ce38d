"""What can go wrong, apart from the network's own `OSError`."""


class Error(Exception):
    """The base of this package's errors."""


class Refused(Error):
    """A node has said no. `code` is like `DENIED`, and `rule` like `slot.stock`."""

    def __init__(self, code: str, rule: str, message: str) -> None:
        super().__init__(f"{message} ({rule})")
        self.code = code
        self.rule = rule


class Gap(Error):
    """Events are missing, because nodes have deleted or withheld them."""


class NotCertified(Error):
    """A node has sent something that the federation has not signed."""


class UnknownRoster(NotCertified):
    """It may still be true: ask for the changes of the roster, and try again."""
