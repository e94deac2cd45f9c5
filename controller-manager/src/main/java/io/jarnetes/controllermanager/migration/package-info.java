/**
 * Carries out StorageVersionMigrations. It writes each object of a resource again without changing
 * it, so that the API server stores it in today's version and encrypts it with today's key.
 *
 * <p>A migration's status holds all that a restart needs. Objects that were written after its
 * {@code resourceVersion} are done, and writing one of the others twice does no harm.
 */
@NullMarked
package io.jarnetes.controllermanager.migration;

import org.jspecify.annotations.NullMarked;
