/**
 * Breaks and mends the members of {@code up}. The console's buttons and {@code jarnetes member}
 * both end in {@link MemberFaults}, which does one thing at a time. No fault outlasts the process.
 */
@NullMarked
package io.jarnetes.launcher.faults;

import org.jspecify.annotations.NullMarked;
