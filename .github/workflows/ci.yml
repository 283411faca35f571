name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call: # from release.yml

permissions:
  contents: read

jobs:
  linux:
    strategy:
      fail-fast: false
      matrix:
        part: [checks, windows, dotnet, quick, commands, packages, slurm, release] # see .ci/run
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the API check needs the earlier releases
      - uses: actions/setup-go@v7
        with:
          go-version: 1.27.x # the newest patch; go.mod names only the oldest Go that can build isrgrade
          check-latest: true
      - uses: mamba-org/setup-micromamba@v3 # .ci/run installs the other languages with it
      - name: Allow the user namespaces that the sandbox needs
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - name: Run the part, as root because it installs packages
        run: |
          sudo git config --system --add safe.directory '*'
          # rustc is a proxy, which looks for its toolchain in the home folder.
          sudo env "PATH=$PATH" "RUSTUP_HOME=${RUSTUP_HOME:-$HOME/.rustup}" "CARGO_HOME=${CARGO_HOME:-$HOME/.cargo}" \
            "TEST_LOGS=$RUNNER_TEMP/logs" .ci/run ${{ matrix.part }}
      - uses: actions/upload-artifact@v7
        with:
          name: logs-${{ matrix.part }}
          path: ${{ runner.temp }}/logs
          if-no-files-found: ignore # the parts "checks" and "slurm" run no Go test
          retention-days: 1

  skipped:
    needs: linux
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          pattern: logs-*
          path: logs
      - name: Check that every skipped test ran in another part, or has a reason
        run: .ci/skipped logs/*/*.json

  student:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with:
          go-version: 1.27.x # the newest patch; go.mod names only the oldest Go that can build isrgrade
          check-latest: true
      - uses: actions/setup-python@v7
        with:
          python-version: "3.15"
      - run: .ci/student
        shell: bash
      - run: make test
        if: runner.os == 'macOS'
