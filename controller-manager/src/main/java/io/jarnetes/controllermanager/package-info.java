/**
 * kube-controller-manager: {@link io.jarnetes.controllermanager.KubeControllerManager} is the
 * program with upstream's flags, {@link io.jarnetes.controllermanager.ControllerManager} the same
 * for use inside another program. Each controller has its own package; {@link
 * io.jarnetes.controllermanager.Catalog} lists them.
 *
 * <p>It uses only the Kubernetes API. Controllers start once the Lease is held; the program ends
 * when it is lost. Threads are virtual, except for leader election and health checks; two managers
 * in one JVM share nothing.
 */
@NullMarked
package io.jarnetes.controllermanager;

import org.jspecify.annotations.NullMarked;
