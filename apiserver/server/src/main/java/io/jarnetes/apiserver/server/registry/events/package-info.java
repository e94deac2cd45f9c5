/** The kinds of {@code events.k8s.io}: Events. */
@NullMarked
package io.jarnetes.apiserver.server.registry.events;

import org.jspecify.annotations.NullMarked;
