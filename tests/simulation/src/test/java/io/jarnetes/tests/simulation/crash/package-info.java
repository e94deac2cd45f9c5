/** Crash tests: writers in separate processes that are killed. */
package io.jarnetes.tests.simulation.crash;
