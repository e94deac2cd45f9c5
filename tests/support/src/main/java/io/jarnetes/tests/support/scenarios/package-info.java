/**
 * Chooses which scenarios a run plays. A scenario is a long test, or one whole job of a user, such
 * as a challenge, a lesson or a repair. Together they take too long for every run.
 */
@NullMarked
package io.jarnetes.tests.support.scenarios;

import org.jspecify.annotations.NullMarked;
