/** Dialling, calling and serving HTTP as Go does it. */
@NullMarked
package io.jarnetes.net;

import org.jspecify.annotations.NullMarked;
