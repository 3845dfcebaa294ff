# Runs init scripts in the way of PostgreSQL's official image: in the order of its locale, SQL files as the project's
# user, executable scripts by themselves, and others in this shell, where they find the same functions and each other's
# variables. Arguments: the locale, and the scripts. It prints "run" and the name before each, and "done" at the end,
# followed by the settings of ALTER SYSTEM.
set -eo pipefail
# shellcheck source=/dev/null
. "$(dirname "${BASH_SOURCE[0]}")/init-variables"

docker_process_sql() {
  PGDATABASE=$POSTGRES_DB psql -v ON_ERROR_STOP=1 --no-password --no-psqlrc --quiet "$@"
}
# shellcheck disable=SC2034 # scripts use it
psql=(docker_process_sql)

mapfile -d '' pawskind_scripts < <(printf '%s\0' "${@:2}" | LC_ALL=$1 sort --zero-terminated)
set --
exec {pawskind_progress}>&1 >/dev/null
for f in "${pawskind_scripts[@]}"; do
  echo "run ${f##*/}" >&"$pawskind_progress"
  case $f in
    *.sh)
      # shellcheck source=/dev/null
      if [ -x "$f" ]; then "$f"; else . "$f"; fi
      ;;
    *.sql) docker_process_sql -f "$f" ;;
    *.sql.gz) gunzip -c "$f" | docker_process_sql ;;
    *.sql.xz) xz -dc "$f" | docker_process_sql ;;
    *.sql.zst) zstd -dc "$f" | docker_process_sql ;;
  esac
done
echo "done $(sed -n 's/^\([a-z][^ =]*\) *=.*/\1/p' "$PGDATA/postgresql.auto.conf" | xargs)" >&"$pawskind_progress"
