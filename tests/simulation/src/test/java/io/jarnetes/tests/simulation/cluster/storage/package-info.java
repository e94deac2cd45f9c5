/** The storage of a simulated member: its disks, its log and its database. */
@NullMarked
package io.jarnetes.tests.simulation.cluster.storage;

import org.jspecify.annotations.NullMarked;
