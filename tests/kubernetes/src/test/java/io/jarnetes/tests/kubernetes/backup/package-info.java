/** {@code jarnetes open}, on backups that upstream's programs have written. */
@NullMarked
package io.jarnetes.tests.kubernetes.backup;

import org.jspecify.annotations.NullMarked;
