/**
 * Our own commands beside {@code up}: their common base is {@link
 * io.jarnetes.launcher.cli.OwnCommand}.
 */
@NullMarked
package io.jarnetes.launcher.cli;

import org.jspecify.annotations.NullMarked;
