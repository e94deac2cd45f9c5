/**
 * The public key infrastructure of a cluster, as files: two certificate authorities (the cluster's
 * and etcd's own), the certificates of "Kubernetes the hard way" by their names, kubeconfigs, the
 * service accounts' key pair, and the encryption configuration. {@link
 * io.jarnetes.pki.PkiDirectory} makes, reads and renews such a directory; {@link
 * io.jarnetes.pki.CertificateAuthority} signs. {@link io.jarnetes.pki.PkiCheck} finds damage, and
 * {@link io.jarnetes.pki.PkiRepair} repairs it.
 *
 * <p>Invariants: a key file is never readable by others (mode 0600); {@code init} never overwrites
 * what is in a directory; a file is written completely or not at all.
 *
 * <p>Threads: none, except that one {@code init} makes the leaf certificates in parallel.
 * BouncyCastle is used for building and parsing only; keys and signatures are the JDK's.
 */
@NullMarked
package io.jarnetes.pki;

import org.jspecify.annotations.NullMarked;
