/**
 * Builds a challenge's broken cluster: {@link io.jarnetes.challenges.setup.InitialCluster}
 * describes the healthy one, and {@link io.jarnetes.challenges.setup.Steps} damages it.
 *
 * <p>A challenge may come from a stranger. So its text reaches the components only as API objects,
 * values in etcd, and the flags that {@code FlagRules} allows. It names files only through {@code
 * FileNames}, and its own files go only into {@code files/}, which no component reads.
 *
 * <p>Threads: all steps run on the caller's thread, in the process of {@code up}.
 */
@NullMarked
package io.jarnetes.challenges.setup;

import org.jspecify.annotations.NullMarked;
