"""What the subjects of the store build and run their statements with. It knows no subject and no engine."""
