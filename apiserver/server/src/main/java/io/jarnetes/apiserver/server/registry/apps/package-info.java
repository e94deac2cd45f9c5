/** The kinds of {@code apps}: Deployments and the other long-running workloads. */
@NullMarked
package io.jarnetes.apiserver.server.registry.apps;

import org.jspecify.annotations.NullMarked;
