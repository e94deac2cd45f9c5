/**
 * The controllers for bootstrap tokens: one signs {@code cluster-info} with them, the other deletes
 * expired ones. Each has one worker. As upstream, they run only if {@code --controllers} names
 * them.
 */
@NullMarked
package io.jarnetes.controllermanager.bootstrap;

import org.jspecify.annotations.NullMarked;
