/**
 * The names and addresses under which a control plane is reached, and {@link ApiProbe}, which asks
 * a component there.
 */
@NullMarked
package io.jarnetes.cluster.network;

import org.jspecify.annotations.NullMarked;
