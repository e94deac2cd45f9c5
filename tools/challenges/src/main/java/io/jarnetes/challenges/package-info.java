/**
 * A challenge is a broken cluster with a task, hints, goals and a solution. This package puts these
 * parts together, and lists the built-in challenges.
 */
@NullMarked
package io.jarnetes.challenges;

import org.jspecify.annotations.NullMarked;
