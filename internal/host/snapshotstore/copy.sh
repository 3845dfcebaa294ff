# Copies a folder of data as it is at one instant. First it copies while servers write. Then it prints "copied" and
# waits for a line: from then on, the servers are frozen. It copies what differs, prints "complete", and then the size
# in bytes. Arguments: the folder and an empty one.
set -euo pipefail
export LC_ALL=C
data=$1 copy=$2
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# Prints files with size and time, and empty folders. The logs are not part of the databases.
list() {
  find . -ignore_readdir_race -mindepth 1 \( -path ./pawskind-logs -o -path ./pawskind-metrics \) -prune -o \
    \( -type d -empty -printf '%p\n' -o ! -type d -printf '%p\t%s\t%T@\n' \) |
    awk -F '\t' 'FILENAME == ARGV[1] {unused[$0]; next} !($1 in unused)' "$work/unused" - | sort
}

copy() {
  xargs --no-run-if-empty --delimiter='\n' \
    cp --archive --reflink=auto --sparse=always --parents --target-directory="$copy" "$@"
}

# In a snapshot, equal files of PostgreSQL are links, which its members must not share.
add() {
  cut -f 1 | sort --unique > "$work/added"
  sed --quiet '\:/pgdata/:p' "$work/added" | copy --no-preserve=links
  sed '\:/pgdata/:d' "$work/added" | copy
}

# Prints what the copy has and the data has not.
stale() { (cd "$copy" && list) | cut -f 1 | comm -13 <(cut -f 1 "$work/present" | sort) <(sort); }

cd "$data"
needed=$(du --summarize --count-links --block-size=1M . 2>/dev/null | cut -f 1) || true # files can vanish meanwhile
free=$(df --block-size=1M --output=avail "$copy" | tail -1)
if ((free < needed + 2048)); then # a full disk would stop the databases
  echo "the copy needs $needed MB, and $((free)) MB are free on the disk" >&2
  exit 1
fi
touch -d '2 seconds ago' "$work/began"
unused_wal > "$work/unused"
list | add 2>/dev/null || true # whatever is missing or incomplete differs below
echo copied
read -r _

unused_wal > "$work/unused"
list > "$work/present"
while [ -n "$(stale)" ]; do # a folder can become empty
  stale | (cd "$copy" && xargs --no-run-if-empty --delimiter='\n' rm -rf)
done
{
  (cd "$copy" && list) | comm -23 "$work/present" -
  find . \( -path ./pawskind-logs -o -path ./pawskind-metrics \) -prune -o -type f -newer "$work/began" -printf '%p\n' | sort |
    comm -12 - <(cut -f 1 "$work/present" | sort)
} | add
echo complete
if ! (cd "$copy" && list) | comm -3 "$work/present" - | head -3 > "$work/wrong" || [ -s "$work/wrong" ]; then
  echo "the copy differs: $(tr '\n\t' '  ' < "$work/wrong")" >&2
  exit 1
fi
du --summarize --block-size=1 "$copy" | cut -f 1
