/**
 * Recovers what is left of etcd's history in a damaged or compacted database and in the WAL. {@link
 * io.jarnetes.backup.salvage.SalvagedStore} reads like any other store, and gives the {@link
 * io.jarnetes.backup.salvage.Provenance} of each value.
 *
 * <p>The files are only read. Values stay in them, and the heap has only their places.
 *
 * <p>Every write that is found becomes a row, and {@code Reconciler} makes one history of the rows.
 * The WAL has requests, but neither results nor revisions, so {@code Inference} has to work these
 * out. A comment in {@code SalvagedWalTest} follows one example through all stages. The terms are:
 *
 * <ul>
 *   <li><b>tree</b>: the pages that can be reached from the database's root. Other pages are
 *       <b>loose</b>: free, or cut off by damage.
 *   <li><b>row</b>: a write in a page, or a key that a request in the WAL names.
 *   <li><b>step</b>: one WAL entry, or a <b>gap</b> of missing entries.
 *   <li><b>bounds</b>: the lowest and highest revision that the store can have had after a step.
 *   <li><b>guard</b>: the R in "if the key's mod revision is R, write it".
 *   <li><b>anchor</b>: a put in the WAL whose revision is proven, for example by a page with its
 *       value.
 *   <li><b>twin</b>: a page's row with the same value as a put, and a revision that fits. It is
 *       used for estimates.
 *   <li><b>doubt</b>: a reason why a value may never have been stored. Users see "uncertain".
 * </ul>
 */
@NullMarked
package io.jarnetes.backup.salvage;

import org.jspecify.annotations.NullMarked;
