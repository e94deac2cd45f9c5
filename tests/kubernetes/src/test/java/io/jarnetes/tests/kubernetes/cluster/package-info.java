/**
 * Tests whole control planes with the clients that users have: kubectl, Helm, Grafana's dashboards
 * and Fabric8's Java client.
 */
@NullMarked
package io.jarnetes.tests.kubernetes.cluster;

import org.jspecify.annotations.NullMarked;
