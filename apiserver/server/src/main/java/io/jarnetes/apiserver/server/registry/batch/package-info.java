/** The kinds of {@code batch}: Jobs and CronJobs. */
@NullMarked
package io.jarnetes.apiserver.server.registry.batch;

import org.jspecify.annotations.NullMarked;
