/**
 * NodeRestriction: what a node may write. The Node authorizer sees only a request's path, so the
 * rules about contents are here. Called from many threads; holds no state.
 */
@NullMarked
package io.jarnetes.apiserver.server.admission.nodes;

import org.jspecify.annotations.NullMarked;
