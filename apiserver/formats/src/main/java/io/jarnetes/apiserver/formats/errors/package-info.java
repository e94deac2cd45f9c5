/**
 * Errors of requests: an {@link io.jarnetes.apiserver.formats.errors.ApiException} carries exactly
 * one {@code metav1.Status}, in upstream's words.
 */
@NullMarked
package io.jarnetes.apiserver.formats.errors;

import org.jspecify.annotations.NullMarked;
