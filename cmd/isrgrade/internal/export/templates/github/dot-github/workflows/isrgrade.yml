name: Autograding Tests
on: [push, pull_request]
permissions:
  contents: read
jobs:
  autograding:
    name: Autograding Tests
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - name: Install the program's language from conda-forge, unless the runner has the assignment's version
        run: |
          bash .github/languages/missing.sh . | xargs bash .github/languages/install.sh "$RUNNER_TEMP/languages"
          echo "$RUNNER_TEMP/languages/bin" >>"$GITHUB_PATH"
        shell: bash
      - name: Check the program
        id: isrgrade
        # Change the path if your program is not the repository itself.
        # Git on Windows does not record that a file is executable.
        run: chmod +x isrgrade && ./isrgrade check --format github .
