/**
 * The way of one write, put together from recorded events when a page asks for it. A step that
 * wasn't observed is left out.
 */
@NullMarked
package io.jarnetes.console.way;

import org.jspecify.annotations.NullMarked;
