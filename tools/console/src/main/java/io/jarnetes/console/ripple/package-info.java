/** The routes of the view Ripple: the writes that a command sets off, in order. */
@NullMarked
package io.jarnetes.console.ripple;

import org.jspecify.annotations.NullMarked;
