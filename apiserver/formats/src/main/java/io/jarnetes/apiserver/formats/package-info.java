/**
 * The formats and patterns of strings, which schemas and CEL share. Each accepts what upstream's
 * parser accepts, also where that differs from the format's standard. Nothing here has state.
 */
@NullMarked
package io.jarnetes.apiserver.formats;

import org.jspecify.annotations.NullMarked;
