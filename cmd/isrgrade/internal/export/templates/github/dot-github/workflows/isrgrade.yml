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
      - name: Check the program
        id: isrgrade
        # Change the path if your program is not the repository itself.
        # Git on Windows does not record that a file is executable.
        run: chmod +x isrgrade && ./isrgrade check --format github .
