/**
 * Pods with their subresources, and the rules of pod specs, both in pods and in the templates of
 * workloads ({@code pkg/apis/core/validation}). {@link
 * io.jarnetes.apiserver.server.registry.core.pods.PodRules} is the surface of the rules.
 *
 * <p>Invariants: errors come in upstream's order and words; the rules change nothing.
 *
 * <p>Threads: no state, shared by all requests.
 */
@NullMarked
package io.jarnetes.apiserver.server.registry.core.pods;

import org.jspecify.annotations.NullMarked;
