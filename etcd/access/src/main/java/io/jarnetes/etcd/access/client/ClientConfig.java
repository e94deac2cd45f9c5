package io.jarnetes.etcd.access.client;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How to reach a cluster.
 *
 * @param dialTimeout how long a login may take
 * @param keepAliveTime after how much silence to ping a member
 * @param keepAliveTimeout how long to wait for the ping's answer
 * @param maxSendBytes the largest request; 0 for the usual limit
 * @param maxReceiveBytes the largest answer; 0 for no limit
 * @param security the TLS settings; null if none were given
 * @param login null for none
 */
public record ClientConfig(
        List<String> endpoints,
        Duration dialTimeout,
        Duration keepAliveTime,
        Duration keepAliveTimeout,
        int maxSendBytes,
        int maxReceiveBytes,
        @Nullable Security security,
        @Nullable Login login) {

    /**
     * The credentials of the user.
     *
     * @param token used instead of name and password, which are then empty; empty for none
     */
    public record Login(String user, String password, String token) {
        public Login(String user, String password) {
            this(user, password, "");
        }

        @Override
        public String toString() {
            return user;
        }
    }

    public ClientConfig {
        endpoints = List.copyOf(endpoints);
    }

    /**
     * Reads the files of the TLS settings, for a program that connects only later.
     *
     * @throws io.jarnetes.text.pem.TlsException if one can't be used
     */
    public void checkFiles() {
        if (security != null) {
            security.context();
        }
    }

    /** The same configuration for other members. */
    public ClientConfig withEndpoints(List<String> others) {
        return new ClientConfig(
                others,
                dialTimeout,
                keepAliveTime,
                keepAliveTimeout,
                maxSendBytes,
                maxReceiveBytes,
                security,
                login);
    }
}
