/**
 * Opens etcd's backups in all the forms in which people have them, and never changes one. {@link
 * io.jarnetes.backup.files.Backup} gives the keys. Bad input is an {@code InspectException} of one
 * sentence.
 */
@NullMarked
package io.jarnetes.backup.files;

import org.jspecify.annotations.NullMarked;
