/** The kinds of {@code admissionregistration.k8s.io}: webhooks, policies and their bindings. */
@NullMarked
package io.jarnetes.apiserver.server.registry.admissionregistration;

import org.jspecify.annotations.NullMarked;
