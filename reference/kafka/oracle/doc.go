// Package oracle tests package kafka against Apache Kafka's own classes. Where the two
// differ, Kafka is right.
//
// The directory is also a small Maven project. Oracle.java replays traces on Kafka's classes, and `make
// oracle` builds it and compares the two implementations on new random traces. Kafka's replies are
// stored in testdata, so ordinary test runs need no Java. Only Oracle.java writes those replies. The
// file MANIFEST records the Kafka version, the random seed, and the hashes of the jars and of
// Oracle.java.
//
// Oracle.java writes every record to a real log, so a case whose log exceeds a million records is not replayed and has
// no stored reply. The handout, docs/exercises/kafka.md, names those cases.
package oracle
