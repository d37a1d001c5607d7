"""One module per page. Its template has the same name, and those of its subpages begin with that name.

Each module's `routes(site)` returns its Starlette routes. Most pages have a function that builds their
`Content`, the dict that the template reads as `page`. If that function returns None, the response has status
404. Its argument `visit` is the reader, with their language, time zone and permissions.
"""
