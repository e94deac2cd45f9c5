/**
 * What kube-controller-manager and kube-scheduler share apart from API calls, like upstream's
 * component-base: common flags, leader election, and the HTTPS port for health and metrics.
 */
@NullMarked
package io.jarnetes.kubeclient.component;

import org.jspecify.annotations.NullMarked;
