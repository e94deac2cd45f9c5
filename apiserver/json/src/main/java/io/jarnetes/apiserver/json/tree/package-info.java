/**
 * Helpers for objects as trees: they read and write {@code metadata}, and compare and print values
 * as Go does.
 *
 * <p>Threads: any; nothing is kept.
 */
@NullMarked
package io.jarnetes.apiserver.json.tree;

import org.jspecify.annotations.NullMarked;
