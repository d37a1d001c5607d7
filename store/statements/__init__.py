"""Helpers with which the `store/NOUN.py` files build and run SQL. They depend on none of these files.

They do not depend on `store.engine` either. Start at `sql.Sql`, which runs every statement of a transaction.
"""
