#!/usr/bin/env bash
# Makes these fonts from Debian 12's packages; takes dpkg-deb, apt-get and Python with fonttools 4.38 (python3-fonttools).
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
apt-get download fonts-noto-core=20201225-1 fonts-droid-fallback=1:6.0.1r16-1.1
for package in *.deb; do dpkg-deb -x "$package" .; done

# The characters of GB 2312 and the frequent ones of Big5, kana, and punctuation.
python3 - >chinese.txt <<'PYTHON'
letters = set(range(0x3000, 0x3100)) | set(range(0xFF01, 0xFF61))
for encoding, first, last in (("gb2312", 0xB0, 0xF7), ("big5", 0xA4, 0xC6)):
    for high in range(first, last + 1):
        for low in range(0x40, 0xFF):
            try: letters.add(ord(bytes([high, low]).decode(encoding)))
            except (UnicodeDecodeError, TypeError): pass
print(",".join(f"{letter:04X}" for letter in sorted(letters)))
PYTHON

subset() {
    python3 -m fontTools.subset "$1" --output-file="$here/$2.ttf" --no-hinting --layout-features='*' --notdef-outline \
        --name-IDs='0,1,2,3,4,5,6,13,14' --drop-tables+=DSIG,FFTM "${@:3}"
}
noto=usr/share/fonts/truetype/noto
subset $noto/NotoSans-Regular.ttf NotoSans \
    --unicodes=0020-007E,00A0-03FF,0400-052F,1E00-206F,20A0-20BF,2100-214F
for script in Arabic Bengali Devanagari Ethiopic Gujarati Khmer Lao Myanmar Sinhala Tamil Telugu Thai; do
    subset "$noto/NotoSans$script-Regular.ttf" "NotoSans$script" --unicodes='*'
done
subset usr/share/fonts-droid-fallback/truetype/DroidSansFallback.ttf DroidSansFallback --unicodes-file=chinese.txt
