module meters

go 1.24.0

// Before 5.7.6, CopyFrom panics if the server ends the session: https://github.com/jackc/pgx/issues/2364
require github.com/jackc/pgx/v5 v5.8.0
