/**
 * The write-ahead log of a member: segment files in etcd's own format, with one sync for each
 * batch. {@link io.jarnetes.etcd.storage.wal.Wal} is the main type.
 *
 * <p>A segment is a sequence of frames, each a little-endian u64 (low 56 bits the record's size;
 * top byte {@code 0x80 | n} when n zero bytes follow to make it a multiple of 8) and a {@code
 * walpb.Record} {type = 1, crc = 2, data = 3}. The CRC-32C runs over the data of all records since
 * the log began; each segment starts with a record of its value at that point. A size of zero marks
 * the end.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>after a crash, the log still has everything that {@link
 *       io.jarnetes.etcd.storage.wal.Wal#save} had synced when it returned;
 *   <li>only the end of the last segment is repaired: a write that was never synced and lacks a
 *       sector of 512 bytes, or stray bytes that no record follows. Everything else is damage,
 *       which is reported with file and offset.
 * </ul>
 *
 * Threads: one at a time, which must not be interrupted.
 */
@NullMarked
package io.jarnetes.etcd.storage.wal;

import org.jspecify.annotations.NullMarked;
