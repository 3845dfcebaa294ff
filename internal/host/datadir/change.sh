# Renames, swaps or deletes folders below the working folder. If that fails, it prints why and ends with status 0:
# another status means that the engine failed. Arguments: the change's ID, its verb, and one or two paths. A change with
# an ID is made only once.
id=$1 verb=$2 from=$3 to=$4

change() {
  case $verb in
    rename) mv --no-target-directory -- "$from" "$to" ;;
    swap) # shared folders cannot do it in one step, so it continues where it was killed
      if [ ! -e "$to~swap" ]; then
        mv --no-target-directory --exchange -- "$from" "$to" 2>/dev/null && return
        [ -d "$to" ] && mv --no-target-directory -- "$from" "$to~swap" || return
      fi
      [ -e "$from" ] || mv --no-target-directory -- "$to" "$from" || return
      mv --no-target-directory -- "$to~swap" "$to"
      ;;
    delete) rm -rf -- "$from" ;;
    *) false ;;
  esac
}

if [ -n "$id" ]; then
  exec 9<. && flock 9 || exit # the container of a killed command can still run
  [ "$(cat .changed 2>/dev/null)" != "$id" ] || exit 0
fi
if ! cause=$(change 2>&1); then
  echo "${cause:-it is not possible}"
elif [ -n "$id" ]; then
  echo "$id" >.changed
fi
