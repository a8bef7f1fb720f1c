# What happens to each statement. mend_statement() returns 0 for one that is left out.
statement_rules() {
  cat <<'AWK'
function name(i,  inner) {
  if (word[i] !~ /^['"`]$/) return text[i]
  inner = substr(text[i], 2, length(text[i]) - 2); gsub(word[i] word[i], word[i], inner)
  return inner
}
function remove(from, to) { for (; from <= to; from++) text[from] = word[from] = "" }
function is_system(database) { return database ~ /^(mysql|sys|information_schema|performance_schema)$/ }

# Only its comments say whether a dump is whole, and where it is from.
function read_comment(comment,  found) {
  if (count || rows) return comment
  if (comment ~ /^-- (MySQL|MariaDB) dump [0-9]/) has_header = 1
  if (comment ~ /^-- Dump completed/) has_header = 0
  if (comment ~ /^-- Left out: /) note("l" substr(comment, 5))
  if (has_objects) return comment
  if (match(comment, /(Database|Source Schema) *: +[^ \r\n]+/) || match(comment, /: `[^`]+`/)) {
    found = substr(comment, RSTART, RLENGTH); sub(/^[^:]*: +/, "", found); gsub(/`/, "", found)
    if (!is_system(found)) source[found]
  }
  if (comment ~ /[Ss]erv/ && comment ~ /[Vv]ers/ && comment ~ /[ \t:](5\.[0-7]\.|[0-9.]+-MariaDB)/) is_older = 1
  if (comment ~ /[0-9]-MariaDB|Host: .*\.(rds\.amazonaws|ondigitalocean)\.com/)
    note("this server has MySQL's default sql_mode, which is strict and has ONLY_FULL_GROUP_BY; a program that depends on another must set it when it connects")
  if (comment ~ /Host: .*\.database\.azure\.com/) note("unlike at Azure, queries must spell the names of tables in the right case")
  return comment
}

function mend_statement(  verb, kind, i, object) {
  verb = word[1]; is_program = has_computed = 0; split("", computed)
  if (verb == "SET") return is_program = mend_set()
  if (verb == "USE") { current = name(2); has_use = 1; if (!is_system(current)) source[current]; return 0 }
  if (verb ~ /^(FLUSH|CHANGE|RESET|STOP)$/ || (verb " " word[2]) ~ /^(START (SLAVE|REPLICA)|CREATE TABLESPACE)$/) return 0
  if (verb ~ /^(GRANT|REVOKE)$/ || verb ~ /^(CREATE|ALTER|DROP|RENAME)$/ && word[2] ~ /^(USER|ROLE)$/) return leave_out_users()
  if (verb ~ /^(CREATE|ALTER|DROP)$/) { i = find_kind(); kind = word[i] } else if (verb ~ /^(INSERT|REPLACE)$/) i = 1
  for (object = i + 1; word[object] ~ /^(IF|NOT|EXISTS|IGNORE|DELAYED|LOW_PRIORITY|INTO)$/;) object++
  if (kind ~ /^(DATABASE|SCHEMA)$/) return is_program = mend_database(verb, object)
  if (is_system(current)) return leave_out_users()
  if (kind == "SEQUENCE") refuse("line " NR ": MySQL has no sequences; replace " name(object) " with an AUTO_INCREMENT column, and dump again")
  # A server with the mode ANSI, as DigitalOcean's, writes names in double quotes.
  if (i && word[object] == "\"" && !ansi_quotes) use_backticks()
  if (verb == "CREATE") choose(word[object + 1] == "." ? name(object) : current)
  if (i && word[object + 1] == ".") object += 2
  is_program = kind ~ /^(VIEW|TRIGGER|PROCEDURE|FUNCTION|EVENT|LIBRARY)$/
  if (i == 1) find_computed(object)
  else mend_collations(verb == "CREATE")
  if (verb == "CREATE" && kind == "TABLE") mend_table(object)
  # mysqldump repeats the semicolon that a trigger was sent with, where it is an error.
  if (word[count] == ";") remove(count, count)
  find_databases(is_program ? tolower(kind) " " name(object) : "")
  if (verb == "CREATE" && kind == "VIEW") mend_view(name(object))
  return 1
}
# mysqldump creates a stand-in for each view, then the views by name. One with CHECK OPTION cannot be created on a stand-in, so it gets
# that option at the end of the dump.
function mend_view(view,  id, settings) {
  if (word[2] == "VIEW" && gap[1] ~ /!50001 $/) { stand_in[view]; stand_ins++; return }
  if (view in stand_in) { delete stand_in[view]; stand_ins-- }
  if (!stand_ins || word[count] != "OPTION") return
  id = "@view" ++deferred
  before = before "SET " id "_set = @@character_set_client, " id "_collation = @@collation_connection;"
  settings = "\nSET character_set_client = " id "_set, collation_connection = " id "_collation;"
  text[1] = "CREATE OR REPLACE"
  last[target] = last[target] settings joined(target) ";"
  if (final != target) last[final] = last[final] settings joined(final) ";"
  remove(count - 2 - (word[count - 2] != "WITH"), count)
}
function leave_out_users() { note("users and grants are left out: the agent's user owns everything, and is the only one"); return 0 }

# Drops the definer on its way, so that the object belongs to whoever loads it.
function find_kind(  i, end) {
  for (i = 2; i <= count; i++) {
    if (word[i] ~ /^(TABLE|INDEX|VIEW|TRIGGER|PROCEDURE|FUNCTION|EVENT|LIBRARY|DATABASE|SCHEMA|SEQUENCE)$/) return i
    if (word[i] != "DEFINER" || word[i + 1] != "=") continue
    for (end = i + 2; end < count && word[end + 1] !~ /^(SQL|VIEW|TRIGGER|PROCEDURE|FUNCTION|EVENT|AGGREGATE|JSON)$/;) end++
    if (keeps_definers) i = end; else remove(i, end)
  }
  return 0
}
function use_backticks(  i, inner) {
  for (i = 1; i <= count; i++) if (word[i] == "\"") { inner = name(i); gsub(/`/, "``", inner); text[i] = "`" inner "`"; word[i] = "`" }
}

function mend_set(  i) {
  if (word[2] ~ /^(@@)?(GLOBAL|PERSIST|PERSIST_ONLY)$/) return 0
  if (word[2] ~ /^(PASSWORD|DEFAULT)$/) return leave_out_users()
  for (i = 2; i <= count; i++) {
    if (word[i] ~ /^(@@)?(SQL_LOG_BIN|SQL_REQUIRE_PRIMARY_KEY|INNODB_STRICT_MODE)$/) return 0
    if (word[i] ~ /^@OLD_(CHARACTER_SET_CLIENT|FOREIGN_KEY_CHECKS)$/) has_saved = word[i + 1] == "="
    if (word[i + 1] != "=") continue
    if (word[i] ~ /^(@@)?SQL_MODE$/) mend_mode(i + 2)
    if (word[i] !~ /^(@@)?TIME_ZONE$/ || word[i + 2] !~ /^['"]$/ || toupper(name(i + 2)) ~ /^([-+]|SYSTEM$)/) continue
    # The server knows no zones by name. Only events set theirs between DELIMITER lines.
    if (toupper(name(i + 2)) ~ /^(ETC\/)?(UTC|GMT)$/) text[i + 2] = "'+00:00'"
    else if (delimiter != ";") { note("events of the time zone " name(i + 2) " now run in UTC; check their schedules"); text[i + 2] = "'+00:00'" }
  }
  mend_collations(0)
  return 1
}
function mend_mode(i,  modes, total, m, kept) {
  if (word[i] ~ /^['"]$/) {
    total = split(toupper(name(i)), modes, ",")
    for (m = 1; m <= total; m++) {
      if (modes[m] ~ /^(DB2|MAXDB|MSSQL|MYSQL323|MYSQL40|ORACLE|POSTGRESQL|EMPTY_STRING_IS_NULL|SIMULTANEOUS_ASSIGNMENT|TIME_ROUND_FRACTIONAL)$/)
        note("MySQL has no sql_mode " modes[m] "; check the routines and triggers that were written for it")
      else if (modes[m] !~ /^(NO_AUTO_CREATE_USER|NO_(FIELD|KEY|TABLE)_OPTIONS|IGNORE_BAD_TABLE_OPTIONS)$/) kept = kept "," modes[m]
    }
    text[i] = "'" substr(kept, 2) "'"
  }
  escapes = kept !~ /NO_BACKSLASH_ESCAPES/; ansi_quotes = kept ~ /ANSI/
}

function mend_database(verb, i,  database, options) {
  if (verb == "DROP") return 0
  database = word[i] ~ /^(DEFAULT|CHARACTER|CHARSET|COLLATE)$/ ? current : name(i)
  if (is_system(database)) return 0
  mend_collations(1)
  if (verb == "ALTER") {
    if (word[i] !~ /^(DEFAULT|CHARACTER|CHARSET|COLLATE)$/) text[i] = word[i + 1] == "CHARSET" ? "DEFAULT" : ""
    if (programs) printf "" >(work "/has-collation")
    return 1
  }
  if (!has_use) current = database
  source[database]
  for (; i <= count; i++) {
    if (word[i] ~ /^(SET|CHARSET|COLLATE)$/) options = options (word[i] == "COLLATE" ? " COLLATE " : " CHARACTER SET ") text[i + 1 + (word[i + 1] == "=")]
  }
  options_of[database] = options
  return 0
}
# The first database in which something is created becomes the agent's.
function choose(database) {
  has_objects = 1
  if (database == "" || database == chosen) return
  if (chosen != "") refuse("the dump has several databases, and an agent has one; dump only one of them: " chosen ", " database)
  source[chosen = database]
  if (options_of[chosen] == "") return
  before = "ALTER DATABASE" options_of[chosen] delimiter
  printf "" >(work "/has-collation")
}

# Marks where the old name of the database qualifies another name. If a table or an alias has that name too, the place decides.
function find_databases(program,  i, is_table, level, lists_tables, is_call, after_list) {
  for (i = 1; i <= count; i++) if (word[i] != "'" && name(i) in source && word[i + 1] != ".") is_table[name(i)]
  for (i = 1; i <= count; i++) {
    if (program) note_names(program, i)
    after_list = lists_tables[level + 0] && word[i - 1] ~ /^(FROM|(STRAIGHT_)?JOIN|UPDATE|[,(])$/
    if (word[i] == "(") { lists_tables[++level] = after_list; is_call[level] = word[i - 1] ~ /^(EXTRACT|TRIM|SUBSTR(ING)?|MID)$/ }
    else if (word[i] == ")") level--
    else if (word[i] ~ /^(FROM|(STRAIGHT_)?JOIN|UPDATE)$/) lists_tables[level + 0] = !is_call[level] && word[i - 1] != "KEY"
    else if (word[i] ~ /^(SELECT|WHERE|ON|SET|GROUP|ORDER|HAVING|;)$/) lists_tables[level + 0] = 0
    if (word[i + 1] != "." || word[i - 1] == "." || !(name(i) in source)) continue
    if (!(name(i) in is_table) || after_list || word[i + 3] ~ /^[.(]$/ || word[i - 1] == "ON" && word[i + 3] == "FOR" ||
      word[i - 1] ~ /^(INTO|TABLES?|TRUNCATE|VIEW|TRIGGER|EVENT|CALL|REFERENCES|EXISTS)$/) is_database[i]
  }
}
function note_names(program, i,  old) {
  if (name(i) == "mysql" && word[i + 1] == ".") note("the " program " uses mysql." name(i + 2) ", which the agent's user cannot")
  if (word[i] !~ /^['"]$/) return
  for (old in source) {
    if (old != final && (name(i) == old || index(text[i], old ".") || index(text[i], old "`.")))
      note("the " program " has '" old "' in a string; if that means the database, change it to '" final "'")
  }
}
AWK
}

# Where the tables and collations of MariaDB and older servers differ.
table_rules() {
  cat <<'AWK'
function mend_collations(is_definition,  i, old, new, level, casts) {
  for (i = 2; i <= count; i++) {
    if (word[i] == "(") casts[++level] = word[i - 1] ~ /^(CAST|CONVERT)$/
    if (word[i] == ")") level--
    if (word[i] ~ /^['"`]$/ && word[i - 1 - (word[i - 1] == "=")] != "COLLATE") continue
    old = tolower(name(i))
    # Their default collation is not MySQL's of today.
    if (old == "utf8mb4" && is_older && is_definition && !casts[level] && word[i - 1 - (word[i - 1] == "=")] ~ /^(SET|CHARSET)$/ &&
      word[i + 1] !~ /^(COLLATE|BINARY)$/) text[i] = text[i] " COLLATE utf8mb4_general_ci"
    if (old !~ /^utf8(mb[34])?_.*(uca1400|nopad)_/) continue
    if (old ~ /^utf8mb4/) new = "utf8mb4_0900_" (old ~ /bin$/ ? "bin" : old ~ /cs$/ ? "as_cs" : old ~ /as_ci$/ ? "as_ci" : "ai_ci")
    else new = old ~ /ci$/ ? "utf8mb3_unicode_520_ci" : "utf8mb3_bin"
    text[i] = new
    note("MariaDB's collation " old " became " new ", which may compare trailing spaces and rare letters differently")
  }
}

function mend_table(object,  table, i, level, position, field, type, engine) {
  table = name(object)
  if (word[object + 1] != "(") return
  for (i = object + 1; i <= count; i++) {
    if (word[i] == "(") level++
    if (word[i] == ")" && !--level) break
    if (level > 1) continue
    if (word[i] ~ /^[(,]$/) {
      type = word[i + 1] ~ /^(PRIMARY|UNIQUE|KEY|INDEX|CONSTRAINT|FOREIGN|FULLTEXT|SPATIAL|CHECK)$/ ? "" : word[i + 2]
      if (type != "") { position++; field = tolower(name(i + 1)); mend_type(i + 2) }
    }
    # MariaDB numbers constraints within each table, while MySQL needs names that are unique in the database.
    if (word[i] == "CONSTRAINT" && name(i + 1) ~ /^(CONSTRAINT_)?[0-9]+$/ && is_older) remove(i + 1, i + 1)
    if (type != "" && word[i] == "DEFAULT") mend_default(type, i + 1)
    if (type != "" && word[i] == "AS") generated[table, position] = generated[table, field "`"] = has_generated[table] = 1
  }
  columns_of[table] = position
  for (; i <= count && word[i] != "SELECT"; i++) {
    if (word[i] == "ENGINE" && word[i + 1] == "=" && (engine = word[i + 2]) == "ARIA") { text[i + 2] = engine = "INNODB"; note("MariaDB's Aria tables became InnoDB tables") }
    if (word[i] == "WITH" && word[i + 1] == "SYSTEM") { remove(i, i + 2); note("the table " table " has only its present rows, because MySQL has no system versioning") }
    if (word[i] == "TABLESPACE") remove(i, i + 1 + (word[i + 1] == "="))
    if (word[i] ~ /^(DATA|INDEX)$/ && word[i + 1] == "DIRECTORY") remove(i, i + 2 + (word[i + 2] == "="))
    if (word[i + 1] != "=") continue
    if (toupper(name(i)) ~ /^ENCRYPT(ION|ED)$/ && toupper(name(i + 2)) ~ /^Y/) note("tables are not encrypted by the server here")
    if (toupper(name(i)) ~ /^(PAGE_CHECKSUM|TRANSACTIONAL|PAGE_COMPRESS(ED|ION_LEVEL)|ENCRYPT(ION|ED|ION_KEY_ID))$/ ||
      word[i] == "ROW_FORMAT" && (word[i + 2] == "PAGE" || word[i + 2] == "FIXED" && engine == "INNODB")) remove(i, i + 2)
  }
}
function mend_type(i) {
  if (word[i] !~ /^(UUID|INET[46])$/) return
  text[i] = word[i] == "UUID" ? "char(36)" : "varchar(45)"
  note("columns of MariaDB's type " word[i] " became " text[i] ", and sort as text")
}
# MySQL wants parentheses around an expression, and around any default of a text. Without them, it would drop the latter.
function mend_default(type, i,  end, level) {
  if (word[i] ~ /^(\(|NULL)$/ || type ~ /^(DATETIME|TIMESTAMP)$/ && word[i] ~ /^(CURRENT_TIMESTAMP|NOW|LOCALTIME(STAMP)?)$/) return
  if (word[i + 1] != "(" && word[i] != "`" && type !~ /(TEXT|BLOB|JSON)$/) return
  end = i + (word[i] == "-" || word[i + 1] == "'")
  if (word[i + 1] == "(") do { end++; level += (word[end] == "(") - (word[end] == ")") } while (level && end < count)
  text[i] = "(" text[i]; text[end] = text[end] ")"
}
# Which values of each row of this INSERT belong to generated columns.
function find_computed(object,  table, position, is_listed) {
  table = name(object); is_listed = word[object + 1] == "("
  if (!(table in has_generated)) return
  for (position = 1; position <= (is_listed ? (count - object) / 2 : columns_of[table]); position++) {
    if ((table, is_listed ? tolower(name(object + 2 * position)) "`" : position) in generated) computed[position] = has_computed = 1
  }
}
AWK
}
