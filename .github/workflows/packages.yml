name: Packages
on:
  push:
    tags: ['v*']
permissions:
  contents: read
jobs:
  test:
    uses: ./.github/workflows/ci.yml
  pack:
    needs: test
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - run: .ci/pack "$GITHUB_REF_NAME" packages
      - run: gh release create "$GITHUB_REF_NAME" packages/* --verify-tag --notes 'CHANGELOG.md has the upgrade steps.'
        env:
          GH_TOKEN: ${{ github.token }}
