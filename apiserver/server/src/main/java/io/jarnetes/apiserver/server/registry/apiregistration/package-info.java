/** The kinds of {@code apiregistration.k8s.io}: APIServices. */
@NullMarked
package io.jarnetes.apiserver.server.registry.apiregistration;

import org.jspecify.annotations.NullMarked;
