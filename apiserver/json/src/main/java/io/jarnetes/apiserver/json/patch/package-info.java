/**
 * Applies patches to trees: {@link io.jarnetes.apiserver.json.patch.JsonPatch}, {@link
 * io.jarnetes.apiserver.json.patch.MergePatch} and {@link
 * io.jarnetes.apiserver.json.patch.StrategicMergePatch}.
 *
 * <p>Invariants: pure; neither the original nor the patch is changed. The result must go through
 * the codec, which checks it against its type.
 *
 * <p>Threads: safe for all.
 */
@NullMarked
package io.jarnetes.apiserver.json.patch;

import org.jspecify.annotations.NullMarked;
