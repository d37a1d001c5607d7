"""Cards for the features that span all subjects, such as the start page, the help and the search."""
