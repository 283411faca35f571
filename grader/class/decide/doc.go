// Package decide checks and records an instructor's decision, as "isrgrade decide" does. Begin with [Record].
package decide
