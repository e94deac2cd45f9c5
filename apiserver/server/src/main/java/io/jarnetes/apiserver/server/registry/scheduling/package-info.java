/** The kinds of {@code scheduling.k8s.io}: PriorityClasses, and groups of Pods. */
@NullMarked
package io.jarnetes.apiserver.server.registry.scheduling;

import org.jspecify.annotations.NullMarked;
