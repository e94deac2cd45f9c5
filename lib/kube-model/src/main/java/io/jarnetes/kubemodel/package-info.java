/**
 * The meaning of fields of Kubernetes objects, written once for the API server, which validates
 * them, and for the controllers, which act on them.
 *
 * <p>Everything here is an immutable value; nothing does I/O or reads a clock.
 */
@NullMarked
package io.jarnetes.kubemodel;

import org.jspecify.annotations.NullMarked;
