package io.jarnetes.apiserver.server.options;

import io.jarnetes.apiserver.formats.regexp.GoRegexp;
import io.jarnetes.apiserver.server.audit.BufferedSink;
import io.jarnetes.apiserver.server.authentication.FrontProxyAuthenticator;
import io.jarnetes.apiserver.server.authentication.jwt.JwtSettings;
import io.jarnetes.apiserver.server.authorization.modes.AuthorizerFile;
import io.jarnetes.apiserver.server.health.ComponentPorts;
import io.jarnetes.apiserver.server.nodes.KubeletConfig;
import io.jarnetes.base.log.RotatedFile;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.net.proxy.ReverseProxy;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The whole configuration of an API server. Lists and maps are copied; files are read at the start,
 * and those of certificates again when they change.
 *
 * @param serving addresses, ports and certificates
 * @param etcd where and how objects are stored
 * @param authentication how users are authenticated
 * @param tokens service-account tokens
 * @param authorization how permissions are decided
 * @param admission the plugins and their settings
 * @param network addresses and ports of Services
 * @param runtimeConfig the emulated version, and the served resources
 * @param requests limits and time-outs
 * @param audit which requests are recorded
 * @param kubelets how nodes are called
 * @param components where the other programs are, for {@code kubectl get componentstatuses}
 */
public record ApiServerConfig(
        Serving serving,
        Etcd etcd,
        AuthenticationFiles authentication,
        Tokens tokens,
        Authorization authorization,
        Admission admission,
        Network network,
        RuntimeConfig runtimeConfig,
        Requests requests,
        Audit audit,
        KubeletConfig kubelets,
        ComponentPorts components) {

    /** The same configuration, with the ports that come from {@code up} instead of flags. */
    public ApiServerConfig within(ComponentPorts others) {
        return new ApiServerConfig(
                serving,
                etcd,
                authentication,
                tokens,
                authorization,
                admission,
                network,
                runtimeConfig,
                requests,
                audit,
                kubelets,
                others);
    }

    /**
     * @param port 0 for a free one
     * @param advertise where clients reach it; null for the first address that isn't loopback
     * @param certificate null to create a self-signed one in {@code certDirectory}
     * @param certDirectory null to keep a created certificate in memory
     * @param named certificates for certain host names, by which clients choose them
     * @param sharedPort whether other processes may listen on the same port
     * @param plainLoopback whether clients on loopback may use HTTP without TLS
     */
    public record Serving(
            InetAddress bind,
            int port,
            @Nullable InetAddress advertise,
            String externalHost,
            @Nullable Path certificate,
            @Nullable Path key,
            @Nullable Path certDirectory,
            List<NamedCertificate> named,
            Protocols protocols,
            boolean sharedPort,
            boolean plainLoopback) {}

    /**
     * @param endpoints URLs
     * @param mediaType {@code application/json} or {@code application/vnd.kubernetes.protobuf}
     * @param encryptionConfig null to store everything unencrypted
     * @param encryptionReload whether {@code encryptionConfig} is read again when it changes
     * @param eventTtl how long Events are kept
     * @param leaseReuse how long new Events share one etcd lease
     * @param compactionInterval how often etcd's history is dropped, 0 for never
     * @param healthTimeout the time after which a health check considers etcd unhealthy
     * @param readyTimeout the same for readiness
     * @param overrides the resources that are stored in another etcd
     */
    public record Etcd(
            List<String> endpoints,
            @Nullable Path authorities,
            @Nullable Path certificate,
            @Nullable Path key,
            String prefix,
            String mediaType,
            @Nullable Path encryptionConfig,
            boolean encryptionReload,
            Duration eventTtl,
            Duration leaseReuse,
            Duration compactionInterval,
            Duration healthTimeout,
            Duration readyTimeout,
            List<Override> overrides) {

        /** The same settings with the URLs of other members. */
        public Etcd at(List<String> urls) {
            return new Etcd(
                    urls,
                    authorities,
                    certificate,
                    key,
                    prefix,
                    mediaType,
                    encryptionConfig,
                    encryptionReload,
                    eventTtl,
                    leaseReuse,
                    compactionInterval,
                    healthTimeout,
                    readyTimeout,
                    overrides);
        }
    }

    /** A resource that is stored in another etcd. */
    public record Override(String group, String resource, List<String> endpoints) {}

    /**
     * @param clientCa null to accept no client certificates
     * @param frontProxyCa null for no front proxy
     * @param proxyCertificate with which this server identifies itself to aggregated ones as a
     *     front proxy, together with {@code proxyKey}; null for none
     * @param redirects of aggregated servers
     * @param anonymous whether requests without credentials are let in as system:anonymous
     * @param anonymousGiven whether a flag set this, so that {@code config} may not
     * @param config {@code --authentication-config}; null for none
     * @param issuers of {@code --oidc-*}
     * @param algorithms with which issuers may sign tokens
     */
    public record AuthenticationFiles(
            @Nullable Path clientCa,
            @Nullable Path frontProxyCa,
            FrontProxyAuthenticator.Settings frontProxy,
            @Nullable Path proxyCertificate,
            @Nullable Path proxyKey,
            ReverseProxy.Redirects redirects,
            @Nullable Path tokenFile,
            boolean bootstrapTokens,
            boolean anonymous,
            boolean anonymousGiven,
            @Nullable Path config,
            List<JwtSettings> issuers,
            List<String> algorithms,
            @Nullable TokenWebhook webhook) {}

    /**
     * @param config {@code --authorization-config}; null for none
     * @param authorizers those of the other flags
     * @param policies of the type ABAC
     */
    public record Authorization(
            @Nullable Path config, AuthorizerFile authorizers, @Nullable Path policies) {}

    /**
     * A server that verifies tokens.
     *
     * @param version of TokenReview, v1 or v1beta1
     * @param ttl how long its answers are remembered
     */
    public record TokenWebhook(Path kubeconfig, String version, Duration ttl) {}

    /**
     * @param issuers the first one signs, all are accepted
     * @param verifyingKeys public keys, certificates or private keys
     * @param signingKey null for none, which turns TokenRequest off
     */
    public record Tokens(
            List<String> issuers,
            List<Path> verifyingKeys,
            @Nullable Path signingKey,
            List<String> audiences,
            String jwksUri,
            boolean lookup,
            Duration maxExpiration,
            boolean extendExpiration) {}

    /**
     * Plugins by upstream's names, and the seconds of the two tolerations that pods get.
     *
     * @param configuration of the plugins, null for none
     */
    public record Admission(
            List<String> enabled,
            List<String> disabled,
            @Nullable Path configuration,
            long notReadySeconds,
            long unreachableSeconds) {}

    /**
     * @param serviceRanges CIDRs of cluster IPs, at most one for each family
     * @param publishEndpoints whether this server is among the endpoints of Service kubernetes
     * @param kubernetesNodePort the node port of Service kubernetes; 0 for none
     */
    public record Network(
            List<String> serviceRanges,
            int nodePortBase,
            int nodePortCount,
            boolean allowPrivileged,
            boolean publishEndpoints,
            int kubernetesNodePort) {}

    /**
     * Settings for all requests.
     *
     * @param maxInFlight of reading requests, 0 for no limit
     * @param maxMutatingInFlight of writing requests, 0 for no limit
     * @param timeout for all requests but watches
     * @param minWatchTimeout the shortest time that a watch lasts whose client sets no time-out
     * @param shutdownDelay how long requests are served as usual after the server is told to stop
     * @param shutdownGrace how long requests in flight may take after that
     * @param livezGrace how long {@code /livez} considers an unfinished start healthy
     * @param goawayChance see {@link io.jarnetes.apiserver.server.http.RequestFilters.Settings}
     * @param priorityAndFairness whether flow control is on
     */
    public record Requests(
            int maxInFlight,
            int maxMutatingInFlight,
            Duration timeout,
            Duration minWatchTimeout,
            Duration shutdownDelay,
            Duration shutdownGrace,
            Duration livezGrace,
            double goawayChance,
            boolean priorityAndFairness,
            String strictTransport,
            List<GoRegexp> corsOrigins) {}

    /**
     * A certificate for some hosts.
     *
     * @param hosts such as {@code *.example.com}; empty for the names in the certificate
     */
    public record NamedCertificate(Path certificate, Path key, List<String> hosts) {}

    /**
     * @param maxStreams how many requests one connection may have open over HTTP/2
     */
    public record Protocols(Tls.Protocol tls, boolean http2, int maxStreams) {}

    /**
     * @param policy null to record nothing
     * @param log the file, {@code -} for the standard output, empty for none
     * @param legacy whether its lines are in the old format
     * @param webhook a kubeconfig file for a server that receives the events; null for none
     * @param webhookBackoff how long the server isn't called after a failure
     */
    public record Audit(
            @Nullable Path policy,
            String log,
            boolean legacy,
            RotatedFile.Limits limits,
            AuditDelivery toLog,
            @Nullable Path webhook,
            Duration webhookBackoff,
            AuditDelivery toWebhook) {}

    /**
     * How events are delivered to the log or webhook.
     *
     * @param mode batch, blocking or blocking-strict
     * @param truncated whether the two size limits apply
     */
    public record AuditDelivery(
            String mode,
            BufferedSink.Settings batches,
            boolean truncated,
            long maxEventBytes,
            long maxBatchBytes) {}
}
