package io.jarnetes.etcd.server.tasks;

import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.etcd.server.apply.ServerError;
import io.jarnetes.etcd.server.boot.RemoteCluster;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.etcd.server.net.PeerHttpClient;
import io.jarnetes.etcd.server.net.Sockets;
import io.jarnetes.etcd.server.peer.PeerErrors;
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.etcd.storage.membership.MemberJson;
import io.jarnetes.net.Urls;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Sends small requests to other members over the peer port. */
public final class PeerClient implements RemoteCluster {
    private static final int TIMEOUT_MILLIS = 5_000;
    private static final int BOOT_TIMEOUT_MILLIS = 2_000;
    private static final int JOIN_TIMEOUT_MILLIS = 60_000;
    private static final int OK = 200;

    private final PeerHttpClient http;
    private final JsonMapper json = JsonMapper.builder().build();
    private final Map<String, RequestLane> lanes = new ConcurrentHashMap<>();

    /** The URL at which each member answered last. */
    private final Map<Long, String> working = new ConcurrentHashMap<>();

    public PeerClient(PeerHttpClient http) {
        this.http = http;
    }

    CompletableFuture<PeerHttpClient.Response> get(String url, String path) {
        return http.request("GET", at(url, path), Map.of(), new byte[0], TIMEOUT_MILLIS);
    }

    /**
     * Tries a member's URLs until one gives a response, beginning with the one that gave the last.
     */
    private CompletableFuture<PeerHttpClient.Response> atAnyUrl(
            Member member, Function<String, CompletableFuture<PeerHttpClient.Response>> request) {
        List<String> urls = new ArrayList<>(member.peerUrls());
        Collections.rotate(urls, -Math.max(0, urls.indexOf(working.get(member.id()))));
        CompletableFuture<PeerHttpClient.Response> answer =
                CompletableFuture.failedFuture(ServerError.BAD_MEMBER_URLS.exception());
        for (String url : urls) {
            answer =
                    answer.exceptionallyCompose(failure ->
                            request.apply(url)
                                    .thenApply(response -> {
                                        working.put(member.id(), url);
                                        return response;
                                    }));
        }
        return answer;
    }

    CompletableFuture<PeerHttpClient.Response> post(
            Member member, String path, Map<String, String> headers) {
        return atAnyUrl(
                member,
                url -> http.request("POST", at(url, path), headers, new byte[0], TIMEOUT_MILLIS));
    }

    /**
     * These requests come in thousands, and repeating one does no harm, so they share connections.
     */
    CompletableFuture<PeerHttpClient.Response> askAboutLease(
            Member leader, String path, Map<String, String> headers, byte[] body) {
        return atAnyUrl(
                leader,
                url -> {
                    URI target = at(url, path);
                    return lanes.computeIfAbsent(
                                    url, u -> new RequestLane(PeerHttpClient.MAX_KEPT_CONNECTIONS))
                            .send(() -> http.postRepeatable(target, headers, body, TIMEOUT_MILLIS));
                });
    }

    /** Asks a member for its versions at each of its URLs; null if none answers. */
    CompletableFuture<@Nullable Versions> version(Member member) {
        return atAnyUrl(member, url -> get(url, "/version"))
                .handle((answer, failure) -> failure == null ? parseVersions(answer) : null);
    }

    /** The JSON of a good answer; otherwise a missing node, since anything may listen at a URL. */
    private JsonNode tree(PeerHttpClient.Response answer) {
        try {
            return answer.status() == OK ? json.readTree(answer.body()) : json.missingNode();
        } catch (JacksonException e) {
            return json.missingNode();
        }
    }

    private @Nullable Versions parseVersions(PeerHttpClient.Response answer) {
        JsonNode tree = tree(answer);
        if (!tree.isObject()) {
            return null;
        }
        return new Versions(
                tree.path("etcdcluster").asString(""), tree.path("etcdserver").asString(""));
    }

    /**
     * A member's answer to a request for its hash.
     *
     * @param failure why there is no hash; null if there is one
     */
    record PeerHash(
            long id, long revision, long compactRevision, int hash, @Nullable String failure) {
        boolean answered() {
            return failure == null;
        }
    }

    /** The hash of a member's data up to a revision; never fails. */
    CompletableFuture<PeerHash> hash(Member member, long clusterId, long revision) {
        byte[] body = ("{\"revision\":" + revision + "}").getBytes(StandardCharsets.UTF_8);
        Map<String, String> headers =
                Map.of("Content-Type", "application/json", "X-Etcd-Cluster-ID", Ids.hex(clusterId));
        return atAnyUrl(
                        member,
                        url ->
                                http.request(
                                        "GET",
                                        at(url, "/members/hashkv"),
                                        headers,
                                        body,
                                        TIMEOUT_MILLIS))
                .handle((answer, failure) ->
                        failure == null
                                ? hash(member.id(), answer)
                                : new PeerHash(member.id(), 0, 0, 0, PeerErrors.text(failure)));
    }

    private PeerHash hash(long id, PeerHttpClient.Response answer) {
        JsonNode tree = tree(answer);
        if (!tree.isObject()) {
            return new PeerHash(id, 0, 0, 0, answer.text().strip());
        }
        return new PeerHash(
                id,
                tree.path("header").path("revision").asLong(0),
                tree.path("compact_revision").asLong(0),
                (int) tree.path("hash").asLong(0),
                null);
    }

    // Used at boot, on a thread that may wait

    @Override
    public @Nullable Found find(List<String> peerUrls) {
        List<CompletableFuture<PeerHttpClient.Response>> answers =
                peerUrls.stream().map(url -> get(url, "/members")).toList();
        for (var answer : answers) {
            PeerHttpClient.Response response = await(answer);
            if (response != null && tree(response).isArray()) {
                return found(response);
            }
        }
        return null;
    }

    @Override
    public @Nullable Found findPatiently(List<String> peerUrls) {
        CompletableFuture<PeerHttpClient.@Nullable Response> first = new CompletableFuture<>();
        List<String> late = new CopyOnWriteArrayList<>();
        List<CompletableFuture<?>> all = new ArrayList<>();
        for (String url : peerUrls) {
            all.add(
                    http.request(
                                    "GET",
                                    at(url, "/members"),
                                    Map.of(),
                                    new byte[0],
                                    JOIN_TIMEOUT_MILLIS)
                            .whenComplete((response, failure) -> {
                                if (failure == null && tree(response).isArray()) {
                                    first.complete(response);
                                } else if (timedOut(failure)) {
                                    late.add(url);
                                }
                            }));
        }
        CompletableFuture.allOf(all.toArray(CompletableFuture[]::new))
                .whenComplete((done, failure) -> first.complete(null));
        PeerHttpClient.Response response = first.join();
        if (response == null && !late.isEmpty()) {
            throw new BootException(
                    "cannot fetch cluster info from peer urls: time ran out after "
                            + JOIN_TIMEOUT_MILLIS / 1000
                            + " s without an answer from "
                            + String.join(", ", late));
        }
        return response == null ? null : found(response);
    }

    private static boolean timedOut(@Nullable Throwable failure) {
        return failure != null
                && (failure instanceof SocketTimeoutException || timedOut(failure.getCause()));
    }

    private Found found(PeerHttpClient.Response response) {
        String id = response.headers().get("X-Etcd-Cluster-ID", "0");
        List<Member> members = new ArrayList<>();
        for (JsonNode node : tree(response)) {
            members.add(MemberJson.decode(node.toString().getBytes(StandardCharsets.UTF_8)));
        }
        return new Found(Long.parseUnsignedLong(id, 16), members);
    }

    @Override
    public List<Versions> versions(List<String> peerUrls) {
        List<Versions> versions = new ArrayList<>();
        for (String url : peerUrls) {
            PeerHttpClient.Response response = await(get(url, "/version"));
            Versions found = response == null ? null : parseVersions(response);
            if (found != null) {
                versions.add(found);
            }
        }
        return versions;
    }

    @Override
    public boolean isDowngrading(List<String> peerUrls) {
        for (String url : peerUrls) {
            PeerHttpClient.Response response = await(get(url, "/downgrade/enabled"));
            if (response != null && response.status() == OK) {
                return Boolean.parseBoolean(response.text());
            }
        }
        return false;
    }

    private static <T> @Nullable T await(CompletableFuture<T> future) {
        try {
            return future.get(BOOT_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    private static URI at(String peerUrl, String path) {
        return URI.create(Sockets.base(Urls.ofMember(peerUrl)) + path);
    }
}
