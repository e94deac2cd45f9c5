/**
 * Turns keys and values into text for people: decoded, masked and compared. Anyone who can write to
 * etcd chooses the input, so no value may cause an exception or unbounded work.
 */
@NullMarked
package io.jarnetes.backup.values;

import org.jspecify.annotations.NullMarked;
