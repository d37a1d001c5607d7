"""The running bot: handles requests, runs background jobs, delivers messages and diagnoses problems."""
