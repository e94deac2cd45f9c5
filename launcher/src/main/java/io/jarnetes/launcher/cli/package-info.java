/**
 * All commands and their flags. {@link Programs} lists them, and our own extend {@link OwnCommand}.
 * Only entry points import this package.
 */
@NullMarked
package io.jarnetes.launcher.cli;

import org.jspecify.annotations.NullMarked;
