/**
 * Tests against a real Kubernetes API with its controllers and simulated nodes: {@link
 * io.jarnetes.testing.JarnetesTest} for JUnit, {@link io.jarnetes.testing.JarnetesCluster} for
 * everything else.
 *
 * <p>Invariants: the control plane runs in its own process, so it doesn't depend on the class path
 * or the Java version of the tests; it ends when the JVM of the tests ends, for whatever reason.
 *
 * <p>Threads: any number of threads can use a cluster.
 */
@NullMarked
package io.jarnetes.testing;

import org.jspecify.annotations.NullMarked;
