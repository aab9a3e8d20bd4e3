# Prints a row for each metric that a C# file declares. Its description is the first sentence in quotes after its name.

BEGIN { RS = "\001" } # A file is one record.

{
  # Some files put a prefix before the short names of their metrics.
  prefix = match($0, /"growr\.[a-z.]+[{]name[}]"/) ? substr($0, RSTART + 1, RLENGTH - length("\"{name}\"")) : ""
  rest = $0
  while (match(rest, /(Gauge|Counter|Histogram)(<[a-z]+>)?\([ \n]*(meter[^,]*,[ \n]*)?"[a-z._]+"/)) {
    count = split(substr(rest, RSTART, RLENGTH), parts, "\"")
    name = parts[count - 1] ~ /^growr\./ ? parts[count - 1] : prefix parts[count - 1]
    rest = substr(rest, RSTART + RLENGTH)
    if (!match(rest, /"[A-Z0-9][^"\n]*\."/)) {
      print "The metric " name " has no description." >"/dev/stderr"
      exit 1
    }
    print "| `" name "` | " prose(substr(rest, RSTART + 1, RLENGTH - 2)) " |"
  }
}
