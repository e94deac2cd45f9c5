/**
 * Runs the commands of the README, of the lessons in {@code docs/labs}, of the labs in {@code
 * compose/} and of other texts that teach etcd, and compares their output with what the texts
 * promise.
 */
@NullMarked
package io.jarnetes.tests.compose;

import org.jspecify.annotations.NullMarked;
