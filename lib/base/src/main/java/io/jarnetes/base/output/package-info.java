/** How our own commands present text to people: error messages, tables and suggestions. */
@NullMarked
package io.jarnetes.base.output;

import org.jspecify.annotations.NullMarked;
