/**
 * Runs the components of {@code up --static-pods} as their manifests say. A manifest chooses only
 * the flags; the program is always the one that the component would have had without it.
 *
 * <p>Threads: one polls the files, because shared folders send no notifications, and one checks the
 * components' health. Other threads may poll too, so a poll has a lock, which is taken before all
 * others. A launch holds its component's lock and then takes that of {@link
 * io.jarnetes.cluster.staticpods.StaticPods}, so no component may be started or stopped while that
 * second lock is held.
 */
@NullMarked
package io.jarnetes.cluster.staticpods;

import org.jspecify.annotations.NullMarked;
