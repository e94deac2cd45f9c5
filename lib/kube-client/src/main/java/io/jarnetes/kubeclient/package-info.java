/**
 * The client side of the Kubernetes API, shared by controllers, scheduler and nodes: {@link
 * io.jarnetes.kubeclient.ApiClient} (requests), {@link io.jarnetes.kubeclient.informers.Informer}
 * (a local copy of one resource), {@link io.jarnetes.kubeclient.ReconcileLoop} (work queue and
 * workers), {@link io.jarnetes.kubeclient.component.LeaderElector}, {@link
 * io.jarnetes.kubeclient.EventRecorder}.
 *
 * <p>Objects are JSON trees ({@link io.jarnetes.kubemodel.KubeObject}), never POJOs: an update
 * sends back the tree that was read, with only the edited fields changed, so that fields which this
 * program doesn't know survive. Trees from an informer are shared and must not be changed: edit a
 * {@link io.jarnetes.kubemodel.KubeObject#copy}.
 *
 * <p>Threads: calls block the calling (virtual) thread. An informer has one thread of its own, on
 * which its handlers run; handlers must only enqueue. Closing an informer, loop or recorder
 * interrupts its threads. Nothing here is static and mutable.
 */
@NullMarked
package io.jarnetes.kubeclient;

import org.jspecify.annotations.NullMarked;
