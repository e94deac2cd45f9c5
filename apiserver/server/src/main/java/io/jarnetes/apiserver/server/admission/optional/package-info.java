/**
 * The plugins that are off by default, under upstream's names. {@link
 * io.jarnetes.apiserver.server.admission.optional.OptionalPlugins} makes only those that are
 * enabled. Each is called from many threads at once.
 */
@NullMarked
package io.jarnetes.apiserver.server.admission.optional;

import org.jspecify.annotations.NullMarked;
