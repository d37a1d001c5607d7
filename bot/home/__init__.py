"""Features that span all subjects: the start page, help, search, settings and catching up."""
