/** The kinds of {@code discovery.k8s.io}: EndpointSlices. */
@NullMarked
package io.jarnetes.apiserver.server.registry.discovery;

import org.jspecify.annotations.NullMarked;
