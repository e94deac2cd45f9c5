/**
 * A small operator, as an example of how to test one. For each Website it keeps a Deployment and a
 * Service, and its status says how many replicas are ready.
 */
@NullMarked
package io.jarnetes.examples.website;

import org.jspecify.annotations.NullMarked;
