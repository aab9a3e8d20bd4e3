name: Tools
description: Installs the .NET SDK and micromamba. tests/setup installs the rest.
runs:
  using: composite
  steps:
    # In a container, the checkout belongs to another user.
    - run: git config --global --add safe.directory "*"
      shell: bash
    - uses: actions/setup-dotnet@v5
      with:
        global-json-file: global.json
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
