/** A challenge's data directory, and what commands may say and do there. */
@NullMarked
package io.jarnetes.challenges.files;

import org.jspecify.annotations.NullMarked;
