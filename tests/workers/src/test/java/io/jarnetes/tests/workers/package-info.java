/** Real workers: upstream's kubelet and runtime in containers, with our control plane. */
@NullMarked
package io.jarnetes.tests.workers;

import org.jspecify.annotations.NullMarked;
