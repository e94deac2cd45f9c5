/**
 * Regular expressions from clients: RE2/J, with the limits that it lacks. {@link GoRegexp} is the
 * surface, and is safe for all threads.
 */
@NullMarked
package io.jarnetes.apiserver.formats.regexp;

import org.jspecify.annotations.NullMarked;
