/**
 * {@code jarnetes snapshot} and {@code up --from}, and the check that etcd's members belong
 * together, which a restore by hand easily breaks.
 *
 * <p>A restore is built beside the cluster's data, and begins to count with one rename ({@link
 * io.jarnetes.cluster.directory.Swap}). Only the holder of the data directory's lock moves data.
 */
@NullMarked
package io.jarnetes.backup.snapshot;

import org.jspecify.annotations.NullMarked;
