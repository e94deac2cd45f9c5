/**
 * Opens etcd's backups in all the forms in which people have them, and never changes one. {@link
 * io.jarnetes.launcher.backup.Backup} gives the keys, and {@link
 * io.jarnetes.launcher.backup.BackupFile} only the unpacked and checked file. Bad input is a {@code
 * InspectException} of one sentence.
 */
@NullMarked
package io.jarnetes.launcher.backup;

import org.jspecify.annotations.NullMarked;
