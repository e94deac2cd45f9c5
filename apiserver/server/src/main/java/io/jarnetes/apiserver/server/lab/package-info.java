/**
 * What Jarnetes adds to kube-apiserver for teaching and tests: warnings about missing add-ons,
 * hints about kubeadm's objects, simulated metrics, the console's traces, and a Java test's tokens,
 * redirects and notes. Upstream has none of this, and each part is off unless a flag or {@code up}
 * turns it on.
 *
 * <p>Only the composition root imports this package. {@code LabModule} lists where it plugs in.
 */
@NullMarked
package io.jarnetes.apiserver.server.lab;

import org.jspecify.annotations.NullMarked;
