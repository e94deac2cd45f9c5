/** What is wrong with a cluster, and the commands that repair it. */
@NullMarked
package io.jarnetes.cluster.advice;

import org.jspecify.annotations.NullMarked;
