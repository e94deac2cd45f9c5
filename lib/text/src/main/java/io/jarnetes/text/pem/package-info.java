/**
 * Certificates and keys in PEM and DER. All programs read them through {@link
 * io.jarnetes.text.pem.Pem}, so the part that checks an input sees the same blocks as the part that
 * uses it. Threads: any.
 */
@NullMarked
package io.jarnetes.text.pem;

import org.jspecify.annotations.NullMarked;
