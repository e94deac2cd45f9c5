/**
 * The parts of etcd that a Kubernetes cluster doesn't need: API v2 ({@code v2http}, {@code v2ctl}),
 * the proxies and discovery. The core never imports them; the launcher passes {@link
 * io.jarnetes.etcd.extras.EtcdExtras} to {@code etcd}, and {@link
 * io.jarnetes.etcd.extras.EtcdctlV2} to {@code etcdctl}.
 *
 * <p>The v2 store belongs to the core. At compatibility 3.5 it is the content of {@code .snap}
 * files and holds the membership, and every member must apply v2 entries, even one that doesn't
 * serve API v2.
 */
@NullMarked
package io.jarnetes.etcd.extras;

import org.jspecify.annotations.NullMarked;
