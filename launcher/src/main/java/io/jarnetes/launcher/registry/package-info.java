/**
 * {@code jarnetes registry} and {@code jarnetes console}: show the present, past and changing state
 * of objects in etcd, bypassing the API server.
 */
@NullMarked
package io.jarnetes.launcher.registry;

import org.jspecify.annotations.NullMarked;
