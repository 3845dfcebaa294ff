# The official image lets each role log in at the socket, without its password.
psql -v ON_ERROR_STOP=1 -d "$POSTGRES_DB" -c "CREATE ROLE reader LOGIN PASSWORD 'another'"
psql -v ON_ERROR_STOP=1 -d "$POSTGRES_DB" -U reader -c 'SELECT 1'
