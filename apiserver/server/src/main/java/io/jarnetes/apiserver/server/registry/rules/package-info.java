/**
 * Validation of the smaller kinds, with a class for each group of kinds. Rules check a {@link
 * io.jarnetes.apiserver.server.registry.validation.Field} and report errors there, in the words and
 * the order of upstream's {@code pkg/apis/.../validation}. {@link
 * io.jarnetes.apiserver.server.registry.rules.CheckedStrategies} has the rules of each kind.
 *
 * <p>Invariants: rules change nothing, and need nothing but the object and its old state.
 *
 * <p>Threads: everything here is stateless or belongs to one request.
 */
@NullMarked
package io.jarnetes.apiserver.server.registry.rules;

import org.jspecify.annotations.NullMarked;
