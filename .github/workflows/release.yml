name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  publish:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write # to create the release
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false # only the last step gets the token
      - uses: actions/setup-go@v7
        with:
          go-version: 1.27.x # the newest patch; go.mod names only the oldest Go that can build isrgrade
          check-latest: true
          cache: false # a release must not depend on what other runs stored
      # Compiling GoReleaser could need a later Go than go.mod names, and setup-go forbids fetching one.
      - uses: goreleaser/goreleaser-action@v7
        with:
          install-only: true
          version: v2.20.7
      - name: Check that the tag is the program's version
        run: grep -Fx "const Version = \"${GITHUB_REF_NAME#v}\"" cmd/isrgrade/internal/console/console.go
      - name: Build the archives and checksums with GoReleaser
        run: make dist GORELEASER=goreleaser
      - name: Publish them
        env:
          GH_TOKEN: ${{ github.token }}
        run: >-
          gh release create "$GITHUB_REF_NAME" dist/*.tar.gz dist/*.zip dist/checksums.txt
          --repo "$GITHUB_REPOSITORY" --verify-tag --notes "To upgrade, read CHANGELOG.md and docs/reference/upgrading.md in the archive."
