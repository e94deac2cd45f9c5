/**
 * Creates ResourceClaims from templates, and deletes them when their pod has ended. It neither
 * reserves nor deallocates claims. Claims and templates are watched only once a pod has a claim.
 *
 * <p>Threads: one worker.
 */
@NullMarked
package io.jarnetes.controllermanager.resourceclaim;

import org.jspecify.annotations.NullMarked;
