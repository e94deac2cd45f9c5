/**
 * The data directory: who holds it, and which ports, processes and options belong to it. What a
 * process has written there is no longer trusted once that process has ended.
 */
@NullMarked
package io.jarnetes.cluster.directory;

import org.jspecify.annotations.NullMarked;
