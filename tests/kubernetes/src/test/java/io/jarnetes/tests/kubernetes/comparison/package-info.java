/**
 * Generated comparisons with upstream's API server. A test makes its cases from seeds, sends them
 * to the {@link ServerPair}, and collects {@link Differences}. All tests of a JVM share the
 * servers, so each uses namespaces and API groups of its own.
 */
@NullMarked
package io.jarnetes.tests.kubernetes.comparison;

import org.jspecify.annotations.NullMarked;
