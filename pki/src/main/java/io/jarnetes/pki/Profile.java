package io.jarnetes.pki;

import java.util.List;
import java.util.Set;

/**
 * The content of a certificate.
 *
 * @param name the path of its files below the directory, without extension: {@code etcd/server}
 * @param authority who signs it
 * @param commonName the user's name, for a client
 * @param organizations the user's groups, for a client
 * @param located whether the subject carries country, state and locality, as generate.sh's do
 * @param usages what it may be used for
 * @param hosts DNS names and IP addresses for the subject alternative names
 */
public record Profile(
        String name,
        Authority authority,
        String commonName,
        List<String> organizations,
        boolean located,
        Set<Usage> usages,
        List<String> hosts) {

    public Profile {
        organizations = List.copyOf(organizations);
        usages = Set.copyOf(usages);
        hosts = List.copyOf(hosts);
    }

    /** Who signs. */
    public enum Authority {
        /** {@code ca.crt}, {@code ca.key}. */
        CLUSTER("ca", "CA"),
        /**
         * {@code etcd/ca.crt}, {@code etcd/ca.key}: etcd refuses certificates that the cluster's
         * authority signed.
         */
        ETCD("etcd/ca", "etcd-ca"),
        /** Aggregated API servers let its clients speak for any user, so it signs nothing else. */
        FRONT_PROXY("front-proxy-ca", "front-proxy-ca");

        private final String file;
        private final String commonName;

        Authority(String file, String commonName) {
            this.file = file;
            this.commonName = commonName;
        }

        String commonName() {
            return commonName;
        }

        /** The path of its files below the directory, without extension. */
        public String file() {
            return file;
        }
    }

    /** Extended key usages. */
    public enum Usage {
        CLIENT,
        SERVER
    }

    /** The same profile with more names. */
    public Profile withHosts(List<String> more) {
        List<String> all = new java.util.ArrayList<>(hosts);
        more.stream().filter(host -> !all.contains(host)).forEach(all::add);
        return new Profile(name, authority, commonName, organizations, located, usages, all);
    }
}
