/**
 * Kubeconfig files, for components and webhooks alike. {@link KubeConfig} is a server with a user,
 * and {@link Credentials} has that user's present token and certificate.
 *
 * <p>Invariants: each setting has its effect or is refused, and unknown fields are logged; no
 * message contains a secret.
 *
 * <p>Threads: everything is thread-safe. A credential plugin blocks the thread that asks for a
 * request's headers.
 */
@NullMarked
package io.jarnetes.net.kubeconfig;

import org.jspecify.annotations.NullMarked;
