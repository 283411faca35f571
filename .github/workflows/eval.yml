name: Eval

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  eval:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # eval-release builds the earlier releases
      - uses: actions/setup-go@v6
        with:
          go-version: 1.26.x # the newest patch; go.mod names only the oldest Go that can build isrgrade
          check-latest: true
      - name: Allow the user namespaces that the sandbox needs
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - name: Run make eval with a new seed, as root because .ci/run installs packages
        run: |
          seed=$GITHUB_RUN_NUMBER
          echo "The seed is $seed. To repeat this run: make eval SEED=$seed" | tee -a "$GITHUB_STEP_SUMMARY"
          sudo git config --system --add safe.directory '*'
          # rustc is a proxy, which looks for its toolchain in the home folder.
          sudo env "PATH=$PATH" "RUSTUP_HOME=${RUSTUP_HOME:-$HOME/.rustup}" "CARGO_HOME=${CARGO_HOME:-$HOME/.cargo}" .ci/run eval "SEED=$seed"

  image:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - run: make image-check
