/** What a start is asked to do: {@link ClusterSpec} and its parts. They are immutable values. */
@NullMarked
package io.jarnetes.cluster.spec;

import org.jspecify.annotations.NullMarked;
