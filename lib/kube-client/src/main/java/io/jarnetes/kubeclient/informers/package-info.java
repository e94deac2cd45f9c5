/**
 * Local copies of resources. An {@link Informer} keeps the copy of one resource and calls handlers,
 * {@link Informers} manages all informers of a program, and a {@link Reflector} lists and watches.
 *
 * <p>Objects from an informer are immutable, and share their equal parts ({@link CompactTrees}).
 * Their method {@code copy()} gives one to edit. A list is parsed while it arrives, and a later
 * list keeps the objects that are unchanged.
 *
 * <p>Threads: each informer has a thread, on which its handlers run; handlers must only enqueue.
 */
@NullMarked
package io.jarnetes.kubeclient.informers;

import org.jspecify.annotations.NullMarked;
