# Stores equal files of PostgreSQL once, as hard links: its members have the same data, and older snapshots have much of
# it. Then it prints the size in bytes. Arguments: the data of the new snapshot, and that of others.
set -euo pipefail
new=$1
shift
find "$@" "$new" -path '*/pgdata/*' -type f -size +0 -printf '%i\t%s %m %U %G\t%p\0' | perl -0 -e '
  use strict;
  my ($new, %known) = @ARGV;
  @ARGV = ();

  sub same {
    open my $one, "<", $_[0] or return 0;
    open my $other, "<", $_[1] or return 0;
    my ($here, $there);
    do {
      return 0 unless defined read($one, $here, 1 << 20) && defined read($other, $there, 1 << 20) && $here eq $there;
    } while length $here;
    return 1;
  }

  while (<>) {
    chomp;
    my ($inode, $kind, $file) = split /\t/, $_, 3;
    my ($name) = $file =~ m{/pgdata/(.+)}s;
    my $like = $known{"$kind $name"} ||= {};
    next if $like->{$inode};
    if (index($file, "$new/") == 0) {
      my ($twin) = grep { same($_, $file) } values %$like;
      if ($twin && link $twin, "$file.twin") { # a file can have only so many links
        rename "$file.twin", $file or die "$file: $!\n";
        next;
      }
    }
    $like->{$inode} = $file;
  }' "$new"
du --summarize --block-size=1 "$new" | cut -f 1
