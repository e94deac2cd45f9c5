package io.jarnetes.etcd.extras.v2http;

import io.jarnetes.etcd.server.exchange.Exchange;
import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import io.jarnetes.etcd.server.exchange.Reply;
import io.jarnetes.etcd.server.http.V2Routes;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.server.metrics.Statistics;
import io.jarnetes.etcd.server.tasks.Reconfiguration;
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.etcd.storage.v2store.V2Store;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Routes requests below {@code /v2/} by their paths. */
public final class V2Api implements V2Routes {
    private static final Pattern SERVED =
            Pattern.compile(
                    "/v2/(keys(/.*)?|members(/.*)?|machines|stats/(store|self|leader)|auth/(roles|users|enable|(roles|users)/.*))",
                    Pattern.DOTALL);

    private final EtcdMember member;
    private final V2Store store;
    private final Statistics statistics;
    private final KeysHandler keys;
    private final MembersHandler members;
    private final AuthHandler auth;

    /**
     * @param commonName returns the common name of a client's certificate; empty for none
     */
    public V2Api(
            EtcdMember member,
            V2Store store,
            Statistics statistics,
            Reconfiguration reconfiguration,
            Function<SSLSession, String> commonName) {
        this.member = member;
        this.store = store;
        this.statistics = statistics;
        V2Users users = new V2Users(member, store);
        boolean certificates = member.config().clientTls().clientCertAuth();
        Access access = new Access(users, certificates ? commonName : session -> "");
        this.keys = new KeysHandler(member, store, users, access);
        this.members = new MembersHandler(member, users, access, reconfiguration);
        this.auth = new AuthHandler(member, users, access);
    }

    @Override
    public @Nullable Exchange open(HttpRequestHead request) {
        return SERVED.matcher(request.path()).matches() ? new V2Exchange(this, request) : null;
    }

    /**
     * @param began is given the receiver of the client's events, if the response takes long; called
     *     on the event loop
     */
    void answer(HttpRequestHead request, Body body, Reply reply, Consumer<Client> began) {
        String path = request.path().substring("/v2/".length());
        if (path.startsWith("keys")) {
            keys.answer(request, body, reply, began);
        } else if (path.startsWith("members")) {
            members.answer(request, body, reply);
        } else if (path.startsWith("auth")) {
            auth.answer(request, body, reply);
        } else if (path.equals("machines")) {
            machines(request, reply);
        } else if (V2Answer.allows(request, reply, "GET")) {
            stats(path, reply);
        }
    }

    private void machines(HttpRequestHead request, Reply reply) {
        if (V2Answer.allows(request, reply, "GET", "HEAD")) {
            String urls = String.join(", ", member.stores().cluster().clientUrls());
            V2Answer.text(200, urls).write(reply);
        }
    }

    private void stats(String path, Reply reply) {
        V2Answer answer =
                switch (path) {
                    case "stats/store" -> V2Answer.json(200, store.statsJson());
                    case "stats/self" ->
                            V2Answer.json(200, statistics.self(member.config().name()));
                    default ->
                            member.isLeader()
                                    ? V2Answer.json(200, statistics.leader(others()))
                                    : V2Answer.message(403, "not current leader");
                };
        answer.write(reply);
    }

    private java.util.List<Long> others() {
        return member.stores().cluster().members().stream()
                .map(Member::id)
                .filter(id -> id != member.memberId())
                .toList();
    }

    /** The headers of all responses about keys and members. */
    static Map<String, String> clusterHeader(EtcdMember member) {
        return Map.of("X-Etcd-Cluster-Id", Long.toHexString(member.stores().cluster().clusterId()));
    }
}
