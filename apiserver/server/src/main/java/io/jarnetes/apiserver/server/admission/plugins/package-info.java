/**
 * The plugins, one in each file, under upstream's names. {@link
 * io.jarnetes.apiserver.server.admission.plugins.AdmissionPlugins} makes the chain.
 *
 * <p>Threads: each is called from many threads at once and keeps nothing but hints about the
 * caches.
 */
@NullMarked
package io.jarnetes.apiserver.server.admission.plugins;

import org.jspecify.annotations.NullMarked;
