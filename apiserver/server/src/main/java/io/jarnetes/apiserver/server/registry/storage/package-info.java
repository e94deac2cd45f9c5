/** The kinds of {@code storage.k8s.io}: classes, attachments and CSI drivers. */
@NullMarked
package io.jarnetes.apiserver.server.registry.storage;

import org.jspecify.annotations.NullMarked;
