/** The kinds of {@code policy}: PodDisruptionBudgets. */
@NullMarked
package io.jarnetes.apiserver.server.registry.policy;

import org.jspecify.annotations.NullMarked;
