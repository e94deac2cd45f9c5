/**
 * What objects use of ResourceQuotas. Admission charges and the controller counts by the same
 * {@link io.jarnetes.kubemodel.quota.QuotaUsage}, so they agree. All classes are immutable.
 */
@NullMarked
package io.jarnetes.kubemodel.quota;

import org.jspecify.annotations.NullMarked;
