/**
 * Recalculates the usage of ResourceQuotas. Admission adds to the usage when objects are created;
 * this controller recalculates it when some are deleted, and from time to time. {@link
 * io.jarnetes.kubemodel.quota.QuotaUsage} does the arithmetic.
 */
@NullMarked
package io.jarnetes.controllermanager.quota;

import org.jspecify.annotations.NullMarked;
