"""The base classes of private messages, who gets them, and how they enter the outbox.

Each kind of message is a subclass in its subject's folder. `bot.prompts` lists the kinds and plans reminders.
"""
