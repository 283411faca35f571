// Package class has no code. The packages below it grade a class and keep its output folder up to date during a term;
// docs/development/architecture.md lists their layers. The tests here use several commands on one output folder.
package class
