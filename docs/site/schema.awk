# Turns schema.graphql into four pages in the variable "folder". The file is printed by the program, so it has one
# declaration on each line, after its description.

BEGIN {
  begin_page("Query", "queries", "Queries")
  begin_page("Mutation", "mutations", "Mutations")
  begin_page("Subscription", "subscriptions", "Subscriptions")
  begin_page("", "types", "Types")
}

/^schema /, /^}/ { next }
/^$/ || /^}$/ { next }

/^ *".*"$/ {
  sub(/^ *"/, "")
  sub(/"$/, "")
  gsub(/\\"/, "\"")
  description = prose($0)
  next
}

/^(type|input|enum|scalar|union) / {
  is_root = $2 in pages
  page = pages[is_root ? $2 : ""]
  if (!is_root) write_type()
  description = ""
  next
}

# A field with arguments. Its own type follows the last of them.
/^  [A-Za-z0-9_]+\($/ {
  field = substr($1, 1, length($1) - 1)
  field_description = description
  description = ""
  next
}

field != "" && /^    [A-Za-z0-9_]+: / {
  is_last = split($0, halves, /\): /) == 2
  sub(/,$/, "", halves[1])
  add_argument(halves[1])
  if (is_last) write_field(field, halves[2], field_description)
  description = ""
  next
}

/^  [A-Za-z0-9_]+: / {
  write_field(substr($1, 1, length($1) - 1), substr($0, index($0, ": ") + 2), description)
  description = ""
  next
}

/^  [A-Za-z0-9_]+$/ {
  print "| `" $1 "` | " description " |" >page
  description = ""
  next
}

{ refuse() }

function begin_page(root, file, title) {
  pages[root] = folder "/" file ".md"
  print "# " title " of the API\n\nThis page is made from the schema. A type with `!` is never null." >pages[root]
}

function write_type(    at) {
  print "\n## `" $2 "`\n\n" description >page
  if ($1 == "enum") print heading("value", "meaning") >page
  if ($1 == "type") print heading("field", "meaning") >page
  if ($1 == "input") print heading("input field", "meaning") >page
  for (at = 4; $1 == "union" && at <= NF; at += 2) print "- " linked($at) >page
}

function add_argument(declaration,    name) {
  sub(/^ +/, "", declaration)
  name = "`" substr(declaration, 1, index(declaration, ":") - 1) "`: "
  name = name linked(substr(declaration, index(declaration, ": ") + 2))
  arguments = arguments (is_root ? "\n| " name " | " description " |" : "<br>Argument " name ". " description)
}

function write_field(name, type, meaning) {
  if (is_root) print "\n## `" name "`\n\n" meaning "\n\nReturns " linked(type) "." >page
  if (is_root && arguments != "") print heading("argument", "meaning") arguments >page
  if (!is_root) print "| `" name "`: " linked(type) " | " meaning arguments " |" >page
  field = arguments = ""
}

# A type, such as [Loan!]! or Int = 20, with a link unless GraphQL itself defines it.
function linked(type,    parts, name, shown) {
  shown = split(type, parts, / = /) == 2 ? ", by default `" parts[2] "`" : ""
  name = parts[1]
  gsub(/[][!]/, "", name)
  if (name ~ /^(Boolean|Float|ID|Int|String)$/) return "`" parts[1] "`" shown
  return "[`" parts[1] "`](types.md#" tolower(name) ")" shown
}
