# Version 3 waits up to 20 s before it connects again.
limit: 30s
