/** Restores the objects of a cluster to an earlier state, bypassing the API server. */
@NullMarked
package io.jarnetes.testhost.reset;

import org.jspecify.annotations.NullMarked;
