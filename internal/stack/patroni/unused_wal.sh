# Prints the WAL files below this folder that PostgreSQL has prepared for the future: new ones, and older ones under a new
# name. Their first page lacks the position that belongs to the name. Times do not help: a clock can be set back.
unused_wal() {
  perl -e '
    use strict;
    for (glob "*/*/pgdata/pg_wal/*") {
      next unless m{/[0-9A-F]{8}([0-9A-F]{8})([0-9A-F]{8})$} && open my $file, "<", $_;
      read $file, my $page, 16;
      my $position = length $page == 16 ? unpack "x8 Q", $page : 0;
      print "./$_\n" if $position != hex($1) * 2**32 + hex($2) * -s $file;
    }'
}
