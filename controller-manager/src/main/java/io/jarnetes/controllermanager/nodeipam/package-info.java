/**
 * Gives each Node the address ranges for its Pods ({@code --allocate-node-cidrs}). A new range
 * never overlaps that of another Node, or the Services'. The Nodes are the only record of what is
 * taken. One worker does everything, so nothing is locked.
 */
@NullMarked
package io.jarnetes.controllermanager.nodeipam;

import org.jspecify.annotations.NullMarked;
