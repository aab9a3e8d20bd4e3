# Goes on after curl-story.sh, in the same shell: a photo is uploaded, and comes back upright and without its place.
# The photo is that of the other tests. It has 32 by 16 pixels, lies on its side, and names the town Ahero.
sed -n '/JpegWithPosition/,/""");/p' "$(dirname "${BASH_SOURCE[0]}")/Growr.Testing/Photos.cs" | sed '1d;$d' |
  base64 --decode --ignore-garbage >sent.jpg
grep -q Ahero sent.jpg

token=$admin
ask "The admin turns members' files on" \
  'mutation { setFileRules(commandId: \"files\", rules: {areKept: true, retentionYears: 0}) { __typename } }' '{}' \
  >/dev/null
files() { curl -sS --fail-with-body --config - "$@" <<<"header = \"Authorization: Bearer $token\""; }
answer=$(files -F file=@sent.jpg -F kind=IDENTITY_DOCUMENT "${endpoint%/graphql}/files/$borrower_id")
files -o kept.jpg "${endpoint%/graphql}/files/$borrower_id/$(value id)?reason=LEGAL"

# The frame header of a JPEG has the height and then the width.
if grep -q Ahero kept.jpg || [[ $(od -An -v -tx1 kept.jpg | tr -d ' \n') != *ffc000110800200010* ]]; then
  echo 'The photo is not cleaned.' >&2
  exit 1
fi
echo "The photo is cleaned: $(wc -c <sent.jpg) bytes became $(wc -c <kept.jpg), upright and without its place."
