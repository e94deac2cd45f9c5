/**
 * The rules of PersistentVolumes, of their claims, and of the drivers that pods can also use
 * directly. All of them are pure functions.
 */
@NullMarked
package io.jarnetes.apiserver.server.registry.core.volumes;

import org.jspecify.annotations.NullMarked;
