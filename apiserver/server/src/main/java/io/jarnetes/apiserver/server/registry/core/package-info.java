/** The kinds of the core group. Pods, Services and volumes have packages of their own below it. */
@NullMarked
package io.jarnetes.apiserver.server.registry.core;

import org.jspecify.annotations.NullMarked;
