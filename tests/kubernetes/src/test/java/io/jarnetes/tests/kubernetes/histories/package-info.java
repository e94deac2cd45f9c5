/**
 * Random histories of users' actions on all controllers and the scheduler. A seed gives a {@link
 * History}, which a {@link Cluster} plays. {@link HistoriesTest} checks what must hold once our
 * programs have settled, and {@link HistoryComparisonTest} compares them with upstream's.
 *
 * <p>The API server is the real one, on an etcd in memory, because controllers depend on its
 * defaults, admission and RBAC. A seed fixes the requests, but not the order in which threads run.
 */
@NullMarked
package io.jarnetes.tests.kubernetes.histories;

import org.jspecify.annotations.NullMarked;
