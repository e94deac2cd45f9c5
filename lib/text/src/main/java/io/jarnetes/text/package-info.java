/** Text formats as Go reads and writes them. This module depends on nothing but the JDK. */
@NullMarked
package io.jarnetes.text;

import org.jspecify.annotations.NullMarked;
