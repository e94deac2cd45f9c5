/**
 * Workloads such as Deployments and Jobs, and the kinds that scale them or limit their disruption.
 */
@NullMarked
package io.jarnetes.kubemodel.objects.workloads;

import org.jspecify.annotations.NullMarked;
