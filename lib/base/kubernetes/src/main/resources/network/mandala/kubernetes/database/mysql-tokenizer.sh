# Splits SQL as the client does. Token i of a statement is text[i], after the spaces and comments gap[i]; word[i] is its text in upper
# case, or only its quote. Rows are copied as they come, without being kept. Every line keeps its number, for the server's errors.
tokenizer() {
  cat <<'AWK'
BEGIN { FS = "\n"; delimiter = ";"; escapes = 1 }
# In a load beside the agent's database, that name means the loaded one.
BEGIN { if (target != final) source[final] }
NR == 1 { sub(/^\357\273\277/, ""); crlf = /\r$/ }
{
  lost_cr = crlf && sub(/\r$/, "")
  size = length($0); at = 1; slow_until = 0
  if (count && closer == "" && /^(DELIMITER ;$|\/\*!50003 SET time_zone)/) end_after_comment()
  if (!count && !rows && !versioned && closer == "" && toupper(substr($0, 1, 80)) ~ /^[ \t]*DELIMITER[ \t]+[^ \t\r]/) {
    split($0, parts, " "); delimiter = parts[2]; sub(/\r$/, "", delimiter)
    print space "DELIMITER " delimiter; space = ""
    if (programs) print "DELIMITER " delimiter >programs
    next
  }
  while (at <= size) {
    if (rows && copy_rows()) continue
    if (closer == "") scan(); else scan_quoted()
  }
  if (count == 2 && word[1] == "USE" && closer == "") end_statement()
  if (lost_cr && closer != "" && closer != "*/")
    note("the dump has Windows line endings, so CRLF inside its values became LF; to keep CRLF there, end the dump's first line with LF alone")
  if (closer == "") add_space("\n"); else add_quoted("\n")
}
END {
  if (refused) exit 1
  if (has_header) refuse("the dump is cut off: it lacks its last line, '-- Dump completed'")
  if (count || rows || versioned || closer != "") refuse("the dump is cut off, or is not SQL: its last statement does not end with " delimiter)
  if (has_saved) refuse("the dump is cut off: it lacks the last lines, which put back the settings that its first lines save")
  printf "%s", last[target] space
  if (programs) { print "COMMIT" delimiter; print last[final] >programs; if (close(programs)) exit 1 }
}
function refuse(reason) { print reason >(programs ? work "/refusal" : "/dev/stderr"); refused = 1; exit 1 }
function note(remark) { if (programs && !noted[remark]++) print "note: " remark >"/dev/stderr" }
function take(bytes) { at += bytes; return substr($0, at - bytes, bytes) }
function newlines(sql) { gsub(/[^\n]+/, "", sql); return sql }

function scan(  ahead, end) {
  ahead = substr($0, at, 200)
  end = index(ahead, delimiter)
  if (end == 1) { at += length(delimiter); end_statement() }
  else if (match(ahead, /^[ \t\r]+/)) add_space(take(RLENGTH))
  else if (ahead ~ /^(#|--([ \t\r]|$))/) add_space(read_comment(take(size)))
  # The server runs these comments, but for those with a version of MariaDB.
  else if (match(ahead, /^\/\*![0-9]*/) && ahead !~ /^...[19][0-9][0-9][0-9][0-9][0-9]/) { versioned = 1; add_space(take(RLENGTH)) }
  else if (versioned && ahead ~ /^\*\//) { versioned = 0; add_space(take(2)) }
  else if (ahead ~ /^\/\*/) { closer = "*/"; quoted = take(2) }
  else if (ahead ~ /^['"`]/) { closer = take(1); add_quoted(closer) }
  else if (!rows && word[count] == "AS" && match(ahead, /^[$][A-Za-z0-9_]*[$]/)) closer = quoted = take(RLENGTH)
  else if (match(ahead, /^[A-Za-z0-9_$@\200-\377]+/)) add_token(take(end && end <= RLENGTH ? end - 1 : RLENGTH))
  else add_token(take(1))
}
function scan_quoted(  ahead, end, backslash) {
  ahead = substr($0, at, 500)
  end = index(ahead, closer)
  backslash = escapes && (closer == "'" || closer == "\"" && !ansi_quotes) ? index(ahead, "\\") : 0
  if (backslash && (!end || backslash < end)) return add_quoted(take(backslash + 1))
  if (!end) return add_quoted(take(400))
  if (length(closer) == 1 && substr($0, at + end, 1) == closer) return add_quoted(take(end + 1))
  add_quoted(take(end + length(closer) - 1))
  if (closer == "*/") add_space(quoted ~ /^..M?!/ || !count && !rows && !versioned ? " " newlines(read_comment(quoted)) : quoted)
  else if (!rows) { add_token(quoted); word[count] = closer }
  closer = quoted = ""
}
function add_quoted(part) { if (rows && closer != "*/") put_value(part); else quoted = quoted part }
function add_space(part) { if (rows) put_value(part); else space = space part }
function add_token(part) {
  if (rows) return add_row_token(part)
  text[++count] = part; word[count] = toupper(part); gap[count] = space; space = ""
  if (word[count] ~ /^VALUES?$/ && word[1] ~ /^(INSERT|REPLACE)$/) { put_statement(""); rows = 1; depth = 0 }
}
function end_statement() {
  if (rows) put_value(delimiter); else if (count) put_statement(delimiter); else { printf "%s", newlines(space); space = "" }
  rows = hidden = versioned = 0
}
# If the body of a trigger, an event or a routine ends in a comment, mysqldump puts the end of the statement into that comment.
function end_after_comment() {
  if (!sub(versioned ? " [*]/ ?;;+\n$" : " ;;+\n$", versioned ? "\n*/" : "\n", space)) return
  end_statement(); add_space("\n")
}
function put_statement(end) {
  skipped = !mend_statement()
  printf "%s", skipped ? newlines(joined(target)) : before joined(target) end
  if (programs && !skipped && is_program) print before joined(final) end >programs
  count = 0; space = before = ""; split("", text); split("", word); split("", is_database)
}
function joined(database,  i, sql) {
  for (i = 1; i <= count; i++) sql = sql gap[i] (!(i in is_database) ? text[i] : word[i] ~ /^["`]$/ ? word[i] database word[i] : database)
  return sql space
}

function put_value(part) { if (!skipped && !hidden) printf "%s", part; else if (index(part, "\n")) printf "%s", newlines(part) }
# MariaDB dumps the values of generated columns, which MySQL refuses.
function add_row_token(part) {
  if (part == "(" && ++depth == 1 || part == "," && depth == 1) {
    column = part == "(" ? 1 : column + 1
    hidden = 0; put_value(column in computed ? part "DEFAULT" : part); hidden = column in computed
    return
  }
  if (part == ")" && --depth == 0) hidden = 0
  put_value(part)
}
# Copies a block of rows at once, if only single quotes matter in it. Otherwise scan() takes that block.
function copy_rows(  block, bare, open) {
  if (at <= slow_until || has_computed || delimiter != ";" || closer != "" && closer != "'") return 0
  block = substr($0, at, size - at < 65536 ? size - at : 65536)
  bare = closer block
  if (escapes) gsub(/\\./, "", bare)
  if (escapes && substr(bare, length(bare)) == "\\") block = substr(block, 1, length(block) - 1)
  gsub(/'[^']*'/, "", bare)
  open = index(bare, "'")
  if (open) bare = substr(bare, 1, open - 1)
  if (block == "" || bare ~ /["`#;\/]/ || index(bare "-", "--")) { slow_until = at + length(block); return 0 }
  closer = open ? "'" : ""
  if (!skipped) printf "%s", block
  at += length(block)
  return 1
}
AWK
}
