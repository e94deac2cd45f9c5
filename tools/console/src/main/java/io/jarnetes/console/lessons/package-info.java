/**
 * The view Lessons. The build copies the pages of {@code docs/labs} and their {@code checks.txt}
 * into this package.
 *
 * <p>A page is sent as a tree with a fixed set of tags, never as HTML. Checks only read, and only
 * from etcd, so they work with any cluster.
 */
@NullMarked
package io.jarnetes.console.lessons;

import org.jspecify.annotations.NullMarked;
