/**
 * Recovers what is left of etcd's history in a damaged or compacted database and in the WAL. {@link
 * io.jarnetes.inspect.salvage.SalvagedStore} reads like any other store, and gives the {@link
 * io.jarnetes.inspect.salvage.Provenance} of each value. docs/dev/internals.md has the terms, an
 * example and the rules.
 *
 * <p>The files are only read. Values stay in them, and the heap has only their places.
 */
@NullMarked
package io.jarnetes.inspect.salvage;

import org.jspecify.annotations.NullMarked;
