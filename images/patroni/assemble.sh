#!/bin/bash
# Assembles /opt/pawskind from Debian's Python and the packages in /packages. Its programs start through its own
# loader, which gets the folder of the libraries as an option: LD_LIBRARY_PATH would also reach PostgreSQL.
set -euo pipefail

kit=/opt/pawskind
python=$kit/python/bin/python3
version=$(python3 -c 'import sys; print("%d.%d" % sys.version_info[:2])')
# The scripts of pawskind use options of these that BusyBox lacks. 'member adapt' chooses them where they are needed.
tools=(chown cp cut find grep head paste sed setpriv sort sync tail tar tr)

mkdir -p $kit/{bin,lib,libexec,tools,python/bin,python/lib/python3}
cp -rL "/usr/lib/python$version" $kit/python/lib
cp -rL /packages $kit/python/lib/python3/dist-packages
mv $kit/python/lib/python3/dist-packages/bin/{patroni,patronictl} $kit/python/bin
rm -rf $kit/python/lib/python3/dist-packages/bin "$kit/python/lib/python$version"/{sitecustomize.py,pydoc_data,test} \
  "$kit/python/lib/python$version"/lib-dynload/{_curses*,_dbm*,_sqlite3*,_test*,readline*,xx*}
cp /usr/bin/python3 "${tools[@]/#//usr/bin/}" $kit/libexec

# The C library loads libgcc_s when a thread ends, so no program names it.
mapfile -t libraries < <({ find $kit/libexec -type f && find $kit/python/lib -name '*.so'; } |
  xargs ldd | awk '$2 == "=>" {print $3}' | sort -u)
libraries+=(/usr/lib/*/libgcc_s.so.1)
cp "${libraries[@]}" $kit/lib
cp /usr/bin/ld.so $kit/lib

# Writes a script that starts a program of libexec. Its process gets the name of the link to the loader.
starter() { # script, program, the name that the program sees, its first arguments
  ln -s ld.so "$kit/lib/${1##*/}"
  printf '#!/bin/sh\nexec %s --inhibit-cache --library-path %s --argv0 %s %s %s "$@"\n' \
    "$kit/lib/${1##*/}" $kit/lib "$3" "$kit/libexec/$2" "${*:4}" >"$1"
  chmod +x "$1"
}
for tool in "${tools[@]}"; do starter "$kit/tools/$tool" "$tool" "$tool"; done
starter $python python3 $python
for program in patroni patronictl; do # -I ignores the image's PYTHONPATH
  starter $kit/bin/$program python3 $python -Iu $kit/python/bin/$program
done

# Only the files that Patroni imports are compiled: that halves its start time, and the others take space. They get no
# time of their sources, so that they are the same in each build.
find $kit -name __pycache__ -type d -prune -exec rm -rf {} +
$python -IB - <<'PYTHON'
import multiprocessing.popen_fork, multiprocessing.popen_spawn_posix, multiprocessing.resource_tracker
import py_compile, sys
import patroni.__main__, patroni.api, patroni.dcs.etcd3, patroni.ha, patroni.postgresql, patroni.watchdog, psycopg2
for module in list(sys.modules.values()):
    if (getattr(module, "__file__", None) or "").endswith(".py"):
        py_compile.compile(module.__file__, invalidation_mode=py_compile.PycInvalidationMode.UNCHECKED_HASH)
PYTHON
$python -IB $kit/python/bin/patronictl version

# The packages that files were taken from, in the format of dpkg, for 'pawskind images sbom'.
{
  realpath "${libraries[@]}" /usr/bin/python3 "/usr/lib/python$version/os.py" "${tools[@]/#//usr/bin/}"
  (cd /packages && find . -name '*.py' -printf '/usr/lib/python3/dist-packages/%P\n')
} >/tmp/taken
grep -lxFf /tmp/taken /var/lib/dpkg/info/*.list | xargs basename -s .list | xargs dpkg-query --status >$kit/dpkg-status
chmod -R a+rX $kit
