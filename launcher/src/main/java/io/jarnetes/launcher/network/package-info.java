/**
 * The names and addresses under which a control plane is reached. Nothing here sends a packet, and
 * only systems other than Linux look up a name.
 */
@NullMarked
package io.jarnetes.launcher.network;

import org.jspecify.annotations.NullMarked;
