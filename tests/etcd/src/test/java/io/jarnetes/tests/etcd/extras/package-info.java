/** Compares API v2 and discovery with upstream's programs, and exchanges data with them. */
@NullMarked
package io.jarnetes.tests.etcd.extras;

import org.jspecify.annotations.NullMarked;
