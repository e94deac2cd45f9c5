/**
 * Control planes in which upstream's kube-apiserver, kube-controller-manager and kube-scheduler
 * take the place of ours, and give it back.
 */
@NullMarked
package io.jarnetes.tests.kubernetes.exchange;

import org.jspecify.annotations.NullMarked;
