# Prints the current folder as a compressed tar archive, while programs write to it. Needs only Debian's essential packages.
# For each kind of flaw, the standard error gets the line "KIND COUNT NAME, NAME...":
#   unreadable  is not in the archive
#   changed     changed during the copy
#   torn        is a SQLite database of which no consistent copy could be made
# The line "empty" follows if no file at all could be read.
#
# The image has no sqlite3, and the volume is mounted read-only. So this takes the locks of a SQLite reader, and copies each database
# with its journal or log, from which SQLite recovers as after a power cut. See sqlite.org/lockingv3.html and sqlite.org/walformat.html.
use strict;
use warnings;
use Fcntl qw(F_SETLKW F_RDLCK F_UNLCK O_RDONLY O_NONBLOCK O_NOFOLLOW);

my @FIND = qw(find . -ignore_readdir_race -path ./lost+found -prune -o);
my @TAR = qw(tar --create --sparse --numeric-owner --no-recursion --no-unquote --blocking-factor=1 --quoting-style=escape);
my ($PENDING_BYTE, $SHARED_FIRST, $SHARED_SIZE, $FIRST_READ_MARK) = (0x40000000, 0x40000002, 510, 123);
my ($ATTEMPTS, $LOCK_WAIT_SECONDS) = (4, 5);
# The locks end after this time, because writers wait meanwhile, or their log grows. Many drivers wait for five seconds.
my ($WRITERS_WAIT_SECONDS, $LOG_GROWS_SECONDS) = ($ENV{WRITERS_WAIT_SECONDS} // 4, 600);
my ($BUFFER_BYTES, $END_BYTES) = (32 << 20, 1024);
my ($COUNTED_NAMES, $SHOWN_NAMES, $SHOWN_BYTES) = (10_000, 4, 60);
my (%flaws, %packed);

sub flaw {
  my ($kind, $name) = @_;
  $flaws{$kind}{$name} = 1 if keys %{ $flaws{$kind} } < $COUNTED_NAMES;
}

# Tar and find exit with 1 when files come and go, or cannot be read.
sub finish {
  my ($pipe, $program) = @_;
  close $pipe;
  $? == 0 || $? == 1 << 8 or die "$program ended with status $?\n";
}

sub quiet_output {
  my $pid = open(my $pipe, '-|') // die "cannot fork: $!\n";
  return $pipe if $pid;
  open STDERR, '>', '/dev/null';
  exec @_ or exit 127;
}

sub each_name {
  my ($pipe, $action) = @_;
  local $/ = "\0";
  while (my $name = <$pipe>) { chomp $name; $action->($name) }
  finish($pipe, 'find');
}

sub open_file {
  sysopen(my $file, $_[0], O_RDONLY | O_NONBLOCK | O_NOFOLLOW) or return undef;
  return $file;
}

sub header {
  my ($file, $length) = @_;
  my $bytes = '';
  sysread $file, $bytes, $length if $file && sysseek $file, 0, 0;
  return $bytes;
}

# The lock ends when this process closes any handle of the file.
sub set_lock {
  my ($file, $type, $start, $length) = @_;
  local $SIG{ALRM} = sub { };
  alarm $LOCK_WAIT_SECONDS;
  my $granted = fcntl $file, F_SETLKW, my $range = pack('s s x4 q q i x4', $type, 0, $start, $length, 0);
  alarm 0;
  return $granted;
}

# Without a log, this keeps writers from committing. With one, it only keeps them from deleting the log.
sub lock_shared {
  my ($file) = @_;
  set_lock($file, F_RDLCK, $PENDING_BYTE, 1) or return;
  set_lock($file, F_RDLCK, $SHARED_FIRST, $SHARED_SIZE);
  set_lock($file, F_UNLCK, $PENDING_BYTE, 1);
}

# Keeps checkpoints from writing to the database, while writers go on appending to the log.
sub lock_checkpoints {
  my $index = open_file("$_[0]-shm") // return undef;
  return set_lock($index, F_RDLCK, $FIRST_READ_MARK, 1) ? $index : undef;
}

sub version {
  my ($name, $file) = @_;
  return join '', header($file, 100), readline quiet_output('stat', '--format=%i %s %y', $name);
}

# Returns what is not printed yet, without the archive's end; whether the rest was printed; and whether tar could read everything.
sub buffered_tar {
  my ($tar, $buffer, $has_begun) = (quiet_output(@TAR, @_), '', 0);
  while (read $tar, $buffer, 1 << 20, length $buffer) {
    next if length $buffer < $BUFFER_BYTES;
    print substr $buffer, 0, -$END_BYTES, '';
    $has_begun = 1;
  }
  close $tar;
  substr($buffer, -$END_BYTES, $END_BYTES, '') eq "\0" x $END_BYTES && $? % 256 == 0 or die "tar ended with status $?\n";
  return (\$buffer, $has_begun, $? >> 8 < 2);
}

# Locks may be refused, or mean nothing to a program in a sandbox. So only a database that has not changed counts as consistent.
# An attempt that was printed stays in the archive, and the next one replaces its files when they are unpacked.
sub pack_database {
  my ($name, $file) = @_;
  my ($index, $has_expired, %printed);
  lock_shared($file);
  my $has_log = substr(header($file, 19) . "\0" x 19, 18, 1) eq "\2";
  my $until = time + ($has_log ? $LOG_GROWS_SECONDS : $WRITERS_WAIT_SECONDS);
  local $SIG{ALRM} = sub { open_file($_) for $name, "$name-shm"; $has_expired = 1 };
  for my $attempt (1 .. $ATTEMPTS) {
    # The writers have had their turn, and a busy node may be faster this time.
    if ($has_expired && !$has_log) {
      lock_shared($file);
      ($has_expired, $until) = (0, time + $WRITERS_WAIT_SECONDS);
    }
    $index //= lock_checkpoints($name) if $has_log;
    alarm($until > time ? $until - time : 1);
    my ($before, $log_before) = (version($name, $file), header(open_file("$name-wal"), 32));
    my %members = map { $_ => 1 } grep { -f } $name, "$name-journal", "$name-wal";
    my ($rest, $has_begun, $is_read) = buffered_tar(keys %members ? sort keys %members : $name);
    %printed = (%printed, %members) if $has_begun;
    my $is_consistent = $is_read && version($name, $file) eq $before && !grep({ !$members{$_} } keys %printed)
      # A log that has begun again has another header.
      && ($log_before eq '' || header(open_file("$name-wal"), 32) eq $log_before);
    if ($is_consistent || $attempt == $ATTEMPTS) {
      alarm 0;
      close $_ for grep { defined } $index, $file;
      print $$rest;
      flaw(%printed || -e $name ? 'torn' : 'changed', $name) unless $is_consistent;
      $packed{"$name$_"} = 1 for '', '-journal', '-wal', '-shm';
      last;
    }
    print $$rest if $has_begun;
    undef $$rest;
  }
}

# They come first, because tar may make a folder read-only once it has unpacked the folder's files.
sub pack_databases {
  each_name(quiet_output(@FIND, qw(-type f -size +511c -printf), '%s %p\0'), sub {
    my ($size, $name) = split / /, $_[0], 2;
    # A database consists of whole pages, so most files need not be opened.
    return if $size % 512;
    my $file = open_file($name);
    pack_database($name, $file) if header($file, 16) eq "SQLite format 3\0";
  });
}

sub start_tar_of_the_rest {
  open my $archive, '>&', \*STDOUT or die "cannot duplicate the output: $!\n";
  my $pid = open(my $messages, '-|') // die "cannot fork: $!\n";
  return $messages if $pid;
  open STDERR, '>&', \*STDOUT;
  open STDOUT, '>&', $archive;
  open my $tar, '|-', @TAR, qw(--ignore-failed-read --null --files-from=-) or exit 127;
  open my $find, '-|', @FIND, '-print0' or exit 127;
  eval { each_name($find, sub { print $tar "$_[0]\0" unless $packed{ $_[0] } }); finish($tar, 'tar'); 1 } or exit 2;
  exit 0;
}

sub pack_the_rest {
  my ($messages, $last) = (start_tar_of_the_rest(), '');
  while (<$messages>) {
    $last = $_;
    my ($name, $cause) = m{^(?|tar: (\./(?:[^\\:]|\\.)*)|find: '(\./.*)'): (.*)} or next;
    $name =~ s/\\(?:([0-7]{3})|([:'\\]))/defined $1 ? chr oct $1 : $2/ge;
    next if $cause =~ /socket ignored/ || -d $name && $cause =~ /changed as we read/;
    flaw($cause =~ /changed as we read|shrank|removed before|No such file/ ? 'changed' : 'unreadable', $name);
  }
  close $messages or die "the files cannot be packed: $last\n";
}

sub now { my $time = `date +%s.%N`; chomp $time; return "\@$time" }

$ENV{LC_ALL} = 'C';
-r '.' or die "the volume's top folder cannot be read\n";
open my $gzip, '|-', qw(gzip -1) or die "cannot start gzip: $!\n";
open STDOUT, '>&', $gzip or die "cannot redirect the output: $!\n";
$| = 1;
my $start = now();
# The times of files come from a clock that lags by some milliseconds.
select undef, undef, undef, 0.02;
pack_databases();
pack_the_rest();
# A busy file changes again before find reaches it. Only a time far ahead is ignored, because it stems from a wrong clock.
each_name(quiet_output(@FIND, qw(! -type d -newerct), $start, qw(! -newerct), '@' . (time + 3600), '-print0'), sub {
  flaw('changed', $_[0]) unless $packed{ $_[0] };
});
close STDOUT && close $gzip or die "gzip ended with status $?\n";

my $is_useless = $flaws{unreadable} && !readline quiet_output(@FIND, qw(-type f -readable -print -quit));
for my $kind (sort keys %flaws) {
  my @names = map { s{^\./}{}r =~ s/[\x00-\x1f]/?/gr =~ s/^.+(.{$SHOWN_BYTES})$/...$1/sr } sort keys %{ $flaws{$kind} };
  printf STDERR "%s %d %s\n", $kind, scalar @names, join ', ', splice @names, 0, $SHOWN_NAMES;
}
print STDERR "empty\n" if $is_useless;
