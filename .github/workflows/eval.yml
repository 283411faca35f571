name: Eval

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  eval:
    strategy:
      fail-fast: false
      matrix:
        include: # A test in internal/testing/gate checks that the scales are large enough.
          - {parts: eval-accuracy, scale: 60}
          - {parts: eval-mutants, scale: 8}
          - {parts: eval-cases, scale: 20}
          - {parts: eval-diagnosis eval-programs eval-locate eval-audit eval-release eval-setup, scale: 1}
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # eval-release builds the earlier releases
      - uses: actions/setup-go@v7
        with:
          go-version: 1.27.x # the newest patch; go.mod names only the oldest Go that can build isrgrade
          check-latest: true
      - uses: mamba-org/setup-micromamba@v3 # .ci/run installs the other languages with it
      - name: Allow the user namespaces that the sandbox needs
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - name: Run the parts with a new seed, as root because .ci/run installs packages
        run: |
          seed=$GITHUB_RUN_NUMBER
          echo "The seed is $seed. To repeat this run: make ${{ matrix.parts }} SEED=$seed SCALE=${{ matrix.scale }}" | tee -a "$GITHUB_STEP_SUMMARY"
          sudo git config --system --add safe.directory '*'
          # rustc is a proxy, which looks for its toolchain in the home folder.
          sudo env "PATH=$PATH" "RUSTUP_HOME=${RUSTUP_HOME:-$HOME/.rustup}" "CARGO_HOME=${CARGO_HOME:-$HOME/.cargo}" \
            .ci/run --keep-going ${{ matrix.parts }} "SEED=$seed" SCALE=${{ matrix.scale }}

  fuzz:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with:
          go-version: 1.27.x
          check-latest: true
      - run: make fuzz FUZZTIME=2m
      - name: Keep the failing input
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: fuzz-inputs
          path: "**/testdata/fuzz"

  image:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - run: make image-check
