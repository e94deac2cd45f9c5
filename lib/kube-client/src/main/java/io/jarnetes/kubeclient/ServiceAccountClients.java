package io.jarnetes.kubeclient;

import io.jarnetes.base.ServerTime;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.objects.access.TokenRequest;
import io.jarnetes.net.kubeconfig.Login;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * Clients that act as ServiceAccounts of kube-system, with tokens from the TokenRequest API: what
 * {@code --use-service-account-credentials} asks for. Missing accounts are created. A token is
 * requested when it is first needed, and renewed after four fifths of its lifetime, or when the
 * server has refused it: its account may have been deleted, or the signing key replaced.
 */
public final class ServiceAccountClients implements AutoCloseable {

    /** The namespace of the accounts. */
    public static final String NAMESPACE = "kube-system";

    private static final long TOKEN_SECONDS = 3600;

    private final ApiClient manager;
    private final ApiClient connection;
    private final String userAgent;
    private final Clock clock;
    private final Clock monotonic;
    private final Log log;
    private final Map<String, ApiClient> clients = new ConcurrentHashMap<>();

    /**
     * @param manager creates accounts and requests tokens
     * @param connection a client without credentials, whose connection all accounts share
     * @param time the clock by which tokens expire
     */
    public ServiceAccountClients(
            ApiClient manager, ApiClient connection, String userAgent, ServerTime time, Log log) {
        this.manager = manager;
        this.connection = connection;
        this.userAgent = userAgent;
        this.clock = time.clock();
        this.monotonic = time.monotonic();
        this.log = log;
    }

    /** The client that acts as {@code system:serviceaccount:kube-system:<account>}. */
    public ApiClient of(String account) {
        return clients.computeIfAbsent(
                account, name -> connection.withLogin(new Token(name), userAgent + "/" + name));
    }

    /** Creates an account unless it exists. */
    public void create(String account) {
        ObjectNode object = Json.of("metadata", Json.of("name", account, "namespace", NAMESPACE));
        try {
            manager.create(Resource.SERVICE_ACCOUNTS, NAMESPACE, object);
        } catch (ApiException e) {
            if (!e.alreadyExists()) {
                throw e;
            }
        }
    }

    @Override
    public void close() {
        connection.close();
    }

    /** A token that renews itself; only one thread at a time requests a new one. */
    private final class Token implements Login {

        private final String account;
        private String token = "";
        private Instant renewAt = Instant.MIN;

        /** The same by the wall clock: a token also ages while the machine is suspended. */
        private Instant renewAtTimeOfDay = Instant.MIN;

        /** Set without the lock, because the network thread must not wait for a renewal. */
        private volatile boolean refused;

        Token(String account) {
            this.account = account;
        }

        @Override
        public List<Map.Entry<String, String>> headers() throws IOException {
            return Login.bearer(this::current).headers();
        }

        @Override
        public void answered(int status) {
            if (status == 401) {
                refused = true;
            }
        }

        private synchronized String current() {
            if (!refused
                    && monotonic.instant().isBefore(renewAt)
                    && clock.instant().isBefore(renewAtTimeOfDay)) {
                return token;
            }
            try {
                request();
            } catch (ApiException e) {
                if (!e.notFound()) {
                    throw e;
                }
                create(account);
                request();
            }
            return token;
        }

        private void request() {
            Instant now = clock.instant();
            Instant asked = monotonic.instant();
            TokenRequest answer =
                    new TokenRequest(
                            manager.create(
                                    Resource.SERVICE_ACCOUNTS.path(NAMESPACE, account, "token"),
                                    Json.of(
                                            "apiVersion",
                                            "authentication.k8s.io/v1",
                                            "kind",
                                            "TokenRequest",
                                            "spec",
                                            Json.of("expirationSeconds", TOKEN_SECONDS))));
            token = answer.token();
            refused = false;
            Instant expires = answer.expires().orElse(now.plusSeconds(TOKEN_SECONDS));
            long life = Duration.between(now, expires).toMillis();
            renewAt = asked.plusMillis(life * 4 / 5);
            renewAtTimeOfDay = now.plusMillis(life * 4 / 5);
            log.debug("Token for a service account", "account", account, "expires", expires);
        }
    }
}
