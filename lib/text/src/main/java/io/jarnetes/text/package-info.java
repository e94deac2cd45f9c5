/** Text formats as Go reads and writes them. This module depends on no other module. */
@NullMarked
package io.jarnetes.text;

import org.jspecify.annotations.NullMarked;
