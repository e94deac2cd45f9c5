/**
 * Calls servers that verify tokens or decide on permissions for this one, or that receive its audit
 * events. {@link io.jarnetes.apiserver.server.webhook.KubeconfigServer} calls the server in a
 * kubeconfig file.
 *
 * <p>Threads: calls block the virtual threads of the requests that need them.
 */
@NullMarked
package io.jarnetes.apiserver.server.webhook;

import org.jspecify.annotations.NullMarked;
