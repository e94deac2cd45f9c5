/** The kinds of {@code certificates.k8s.io}: requests for certificates, and trust bundles. */
@NullMarked
package io.jarnetes.apiserver.server.registry.certificates;

import org.jspecify.annotations.NullMarked;
