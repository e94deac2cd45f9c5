/**
 * The rules of resources, on top of {@code storage}: names, defaults, validation, life cycle,
 * conflicts. {@link Registry} finds a {@link Store} for each resource and subresource.
 *
 * <p>{@code generic} is the code for all kinds. Each built-in kind has one file in the package of
 * its API group, such as {@code apps.Deployments}, with its declaration and its {@link Strategy};
 * {@code builtin} lists them.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>objects are trees in the resource's hub version; no tree that a caller handed in is kept;
 *   <li>every refusal is an {@link ApiException} that carries exactly one {@code metav1.Status};
 *   <li>validation reports through {@code validation.Field}, in upstream's order and words, and
 *       changes nothing;
 *   <li>nothing here knows of HTTP.
 * </ul>
 *
 * Threads: stores are shared by all requests; calls block and are meant for virtual threads.
 */
@NullMarked
package io.jarnetes.apiserver.server.registry;

import io.jarnetes.apiserver.formats.errors.ApiException;
import org.jspecify.annotations.NullMarked;
