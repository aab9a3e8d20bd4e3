# What help.awk and schema.awk share.

# Plain text as Markdown that also fits into a table. What is between backticks stays code.
function prose(text,    parts, count, at, result) {
  count = split(text, parts, "`")
  for (at = 1; at <= count; at++) {
    if (at % 2) gsub(/[][<>*_|@\\]/, "\\\\&", parts[at])
    result = result (at > 1 ? "`" : "") parts[at]
  }
  return result
}

function heading(first, second) {
  return "\n| " first " | " second " |\n|---|---|"
}

# Ends with an error, so that a new form of input cannot silently drop out of the reference.
function refuse() {
  print "The reference cannot show this line: " $0 >"/dev/stderr"
  exit 1
}
