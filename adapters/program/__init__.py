"""The program around the bot: command line, settings, server and maintenance. Read `startup.py` first."""
