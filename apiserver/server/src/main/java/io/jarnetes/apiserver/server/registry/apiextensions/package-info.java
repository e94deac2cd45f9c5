/** The kinds of {@code apiextensions.k8s.io}: CustomResourceDefinitions, with their schemas. */
@NullMarked
package io.jarnetes.apiserver.server.registry.apiextensions;

import org.jspecify.annotations.NullMarked;
