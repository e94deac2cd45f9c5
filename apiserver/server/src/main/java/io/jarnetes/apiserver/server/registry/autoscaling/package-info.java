/** The kinds of {@code autoscaling}: HorizontalPodAutoscalers. */
@NullMarked
package io.jarnetes.apiserver.server.registry.autoscaling;

import org.jspecify.annotations.NullMarked;
