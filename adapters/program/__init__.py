"""Runs the program: command line, settings, server and maintenance. Start with `startup`."""
