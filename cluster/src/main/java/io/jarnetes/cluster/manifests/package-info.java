/**
 * The files of {@code up --static-pods}, for any process. Nothing here starts a program.
 *
 * <p>{@code manifests/} belongs to the user. {@code static-pods/} has each component's last healthy
 * manifest, and the originals: the manifests as {@code up} would have written them. A manifest
 * names its original in an annotation, so the user's edits can be told from outdated ports, even in
 * a copy that comes back after many starts.
 */
@NullMarked
package io.jarnetes.cluster.manifests;

import org.jspecify.annotations.NullMarked;
