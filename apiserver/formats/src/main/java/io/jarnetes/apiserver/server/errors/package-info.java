/**
 * Errors of requests: an {@link io.jarnetes.apiserver.server.errors.ApiException} carries exactly
 * one {@code metav1.Status}, in upstream's words.
 */
@NullMarked
package io.jarnetes.apiserver.server.errors;

import org.jspecify.annotations.NullMarked;
