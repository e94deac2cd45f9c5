/**
 * The fault test of the whole control plane, which {@link ControlPlaneFaultsTest} describes. All
 * other classes run in the process of a {@link Trial}, which has its own namespaces: whatever they
 * start ends with that process, so they needn't stop it.
 */
@NullMarked
package io.jarnetes.tests.kubernetes.faults;

import org.jspecify.annotations.NullMarked;
