/** Measures kube-apiserver: requests, watches and memory, on an etcd of its own. */
@NullMarked
package io.jarnetes.benchmarks.apiserver;

import org.jspecify.annotations.NullMarked;
