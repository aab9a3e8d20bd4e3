# Turns the --help of one command into its section. The variable "command" is its name, such as "growr book read".

BEGIN { print "\n## " command }

/^$/ || /^  -\?, / { next }
/^(Description|Usage|Arguments|Options|Commands):$/ { part = $1; rows = 0; next }
!/^  [^ ]/ { refuse() }
{ sub(/^  /, "") }

part == "Description:" { print "\n" prose($0); next }
part == "Usage:" { print "\n```text\n" $0 "\n```"; next }

# Two or more spaces separate a name from its meaning.
!match($0, /  +/) { refuse() }
{
  name = substr($0, 1, RSTART - 1)
  meaning = substr($0, RSTART + RLENGTH)
  if (sub(/ \(REQUIRED\)$/, "", name)) meaning = "Required. " meaning
  gsub(/--[a-z][a-z-]*/, "`&`", meaning)
  if (!rows++) print heading(tolower(substr(part, 1, length(part) - 2)), "meaning")
  print "| " (part == "Commands:" ? "[" $1 "](#" anchor(command " " $1) ")" : "`" name "`") " | " prose(meaning) " |"
}

function anchor(title) {
  gsub(/ /, "-", title)
  return title
}
