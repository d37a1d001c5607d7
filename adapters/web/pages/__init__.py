"""One module per page. Its template has the same name, and those of its subpages begin with that name."""
