/**
 * Opens etcd's backups in all the forms in which people have them, and never changes one. {@link
 * io.jarnetes.inspect.backup.Backup} gives the keys. Bad input is an {@code InspectException} of
 * one sentence.
 */
@NullMarked
package io.jarnetes.inspect.backup;

import org.jspecify.annotations.NullMarked;
