/**
 * The parts of objects, such as the containers of a pod. The classes in {@link
 * io.jarnetes.kubemodel.objects} return them, and the same rules apply.
 */
@NullMarked
package io.jarnetes.kubemodel.parts;

import org.jspecify.annotations.NullMarked;
