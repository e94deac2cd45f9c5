/**
 * What a simulated node assumes about a container. The node acts on it, and the API server warns of
 * it, by the same {@link io.jarnetes.kubemodel.simulated.RunTime}. All classes are pure.
 */
@NullMarked
package io.jarnetes.kubemodel.simulated;

import org.jspecify.annotations.NullMarked;
