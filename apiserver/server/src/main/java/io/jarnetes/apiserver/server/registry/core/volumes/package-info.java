/** PersistentVolumes, their claims, and the drivers that Pods can also use directly. */
@NullMarked
package io.jarnetes.apiserver.server.registry.core.volumes;

import org.jspecify.annotations.NullMarked;
