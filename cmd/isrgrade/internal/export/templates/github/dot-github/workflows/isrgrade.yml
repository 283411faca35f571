name: Autograding Tests
on: [push, pull_request]
permissions:
  contents: read
# Every run uses up minutes, so a newer push cancels an older run.
concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true
jobs:
  autograding:
    name: Autograding Tests
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
      - name: Select the assignment's versions among those that the runner has
        run: |
          bash .github/languages/preinstalled.sh "$RUNNER_TEMP/links" >>"$GITHUB_PATH"
          echo "$RUNNER_TEMP/languages/bin" >>"$GITHUB_PATH"
        shell: bash
      - name: Find what else the program needs
        id: missing
        run: |
          names=$(bash .github/languages/missing.sh . | paste -sd-)
          echo "names=$names" >>"$GITHUB_OUTPUT"
        shell: bash
      - name: Restore it from an earlier run
        id: cache
        if: steps.missing.outputs.names != ''
        uses: actions/cache/restore@v6
        with:
          path: ${{ runner.temp }}/languages
          key: isrgrade-${{ runner.arch }}-${{ steps.missing.outputs.names }}-${{ hashFiles('.github/languages/*') }}
      - name: Install it from conda-forge
        id: install
        if: steps.missing.outputs.names != '' && steps.cache.outputs.cache-hit != 'true'
        run: bash .github/languages/missing.sh . | xargs bash .github/languages/install.sh "$RUNNER_TEMP/languages"
        shell: bash
      # A cache that is saved at the end of the job would be lost whenever the check fails.
      - name: Save it for later runs
        if: steps.install.outcome == 'success'
        uses: actions/cache/save@v6
        with:
          path: ${{ runner.temp }}/languages
          key: ${{ steps.cache.outputs.cache-primary-key }}
      - name: Check the program
        id: isrgrade
        # Change the path if your program is not the repository itself.
        # Git on Windows does not record that a file is executable.
        run: chmod +x isrgrade && ./isrgrade check --format github .
