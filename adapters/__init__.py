"""Everything outside the core: the chat platforms, the web, email, the clock and the command line."""
