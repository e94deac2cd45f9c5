/**
 * How tests start the program etcd: a {@code ServerProgram}, ours or upstream's, runs at a {@code
 * Place} as a {@code Server}.
 */
@NullMarked
package io.jarnetes.etcd.server.start;

import org.jspecify.annotations.NullMarked;
