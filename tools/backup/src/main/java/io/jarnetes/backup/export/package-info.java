/**
 * Turns stored objects into manifests that bring them back, for {@code jarnetes registry export}.
 *
 * <p>{@code Selection} finds the keys of a {@link Request} and their revisions. {@code Cascade}
 * adds what went with them, and {@code Fate} tells what is yet to go. {@link Export} adds what they
 * depend on, and makes the manifests. {@link ExportStream} prints them for one call of kubectl, and
 * {@link ExportFolder} writes all steps of a recovery. Whatever is left out is named or counted in
 * the notes. Objects are read again when they are written, so that few are in memory at a time.
 */
@NullMarked
package io.jarnetes.backup.export;

import org.jspecify.annotations.NullMarked;
