/**
 * What others can ask of a running control plane. Commands, standard input, the console and Java
 * programs all make a {@link Request}, and {@link Control} carries it out.
 *
 * <p>Invariant: when a request returns or fails, the cluster's state shows what it has changed.
 */
@NullMarked
package io.jarnetes.cluster.control;

import org.jspecify.annotations.NullMarked;
