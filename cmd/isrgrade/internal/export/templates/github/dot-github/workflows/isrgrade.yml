name: Autograding Tests
on: [push, pull_request]
permissions:
  contents: read
jobs:
  autograding:
    name: Autograding Tests
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
      # The runner's default JDK is too old for programs that use recent Java.
      - uses: actions/setup-java@v5
        if: hashFiles('**/*.java') != ''
        with:
          distribution: temurin
          java-version: '25'
      - name: Check the program
        id: isrgrade
        # Change the path if your program is not the repository itself.
        # Git on Windows does not record that a file is executable.
        run: chmod +x isrgrade && ./isrgrade check --format github .
