"""Tools with which the subjects build and run statements. They know no subject and no engine."""
