/**
 * Gives the storage and the endpoints the schema module's conversions.
 *
 * <p>Pure functions on trees; safe for all threads.
 */
@NullMarked
package io.jarnetes.apiserver.server.registry.conversion;

import org.jspecify.annotations.NullMarked;
