/**
 * Regular expressions with Go's syntax, limits, errors and choice among matches. {@link GoRegexp}
 * is the surface.
 *
 * <p>A search takes time in proportion to the text's length times the program's, and never
 * recurses. So both the expression and the text may come from a client. A compiled expression is
 * safe for all threads.
 */
@NullMarked
package io.jarnetes.text.regexp;

import org.jspecify.annotations.NullMarked;
