/**
 * Creates ResourceClaims from templates, and releases claims when their pods have ended. Allocating
 * devices is left to a scheduler. Whole claims and templates are watched only once they are in use.
 *
 * <p>Threads: one worker.
 */
@NullMarked
package io.jarnetes.controllermanager.resourceclaim;

import org.jspecify.annotations.NullMarked;
