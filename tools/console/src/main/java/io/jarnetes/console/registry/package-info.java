/**
 * The routes of the view Registry: the tree of keys, what fills etcd, and a key's value, history
 * and differences. Only {@code ValueRoutes} sends values, so only it has to mask Secrets.
 */
@NullMarked
package io.jarnetes.console.registry;

import org.jspecify.annotations.NullMarked;
