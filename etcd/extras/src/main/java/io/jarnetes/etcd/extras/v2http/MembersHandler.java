package io.jarnetes.etcd.extras.v2http;

import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import io.jarnetes.etcd.server.exchange.Reply;
import io.jarnetes.etcd.server.member.Caller;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.server.tasks.Reconfiguration;
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.etcd.storage.membership.MembershipException;
import io.jarnetes.text.JsonQuote;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Requests below {@code /v2/members}. */
final class MembersHandler {
    private static final String PATH = "/v2/members";
    private static final JsonMapper JSON = JsonMapper.shared();

    private final EtcdMember member;
    private final V2Users users;
    private final Access access;
    private final Reconfiguration changes;

    MembersHandler(EtcdMember member, V2Users users, Access access, Reconfiguration changes) {
        this.member = member;
        this.users = users;
        this.access = access;
        this.changes = changes;
    }

    private static Refusal refusal(int status, String text) {
        return new Refusal(status, text);
    }

    void answer(HttpRequestHead request, Body body, Reply reply) {
        if (!V2Answer.allows(request, reply, "GET", "POST", "DELETE", "PUT")) {
            return;
        }
        if (request.method().equals("GET") || !users.isEnabled()) {
            permitted(request, body, reply);
            return;
        }
        member.runtime()
                .clientWork()
                .submit(reply.share(), () -> access.isRoot(request))
                .thenAccept(root -> {
                    if (root) {
                        permitted(request, body, reply);
                    } else {
                        V2Answer.message(401, "Insufficient credentials").write(reply);
                    }
                });
    }

    private void permitted(HttpRequestHead request, Body body, Reply reply) {
        String name = request.path().substring(PATH.length()).replaceFirst("^/", "");
        CompletableFuture<V2Answer> answer;
        try {
            answer =
                    switch (request.method()) {
                        case "GET" -> CompletableFuture.completedFuture(get(name));
                        case "POST" -> add(urls(request, body));
                        case "DELETE" -> remove(name);
                        default -> update(name, request, body);
                    };
        } catch (RuntimeException e) {
            answer = CompletableFuture.failedFuture(e);
        }
        answer.exceptionally(this::failed)
                .thenAccept(a -> a.with(V2Api.clusterHeader(member)).write(reply));
    }

    private V2Answer failed(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null
                        ? failure.getCause()
                        : failure;
        if (cause instanceof Refusal refusal) {
            return refusal.answer();
        }
        member.log().warn("unexpected v2 response error", "internal-server-error", cause);
        return V2Answer.message(500, "Internal Server Error");
    }

    private V2Answer get(String name) {
        if (name.isEmpty()) {
            String members =
                    member.stores().cluster().members().stream()
                            .map(MembersHandler::json)
                            .collect(Collectors.joining(","));
            return V2Answer.json(200, "{\"members\":[" + members + "]}\n");
        }
        if (!name.equals("leader")) {
            throw refusal(404, "Not found");
        }
        Member leader = member.stores().cluster().member(member.raft().lead());
        if (leader == null) {
            throw refusal(503, "During election");
        }
        return V2Answer.json(200, json(leader) + "\n");
    }

    private static String json(Member member) {
        StringBuilder out = new StringBuilder("{\"id\":\"").append(Long.toHexString(member.id()));
        JsonQuote.append(out.append("\",\"name\":"), member.name());
        list(out.append(",\"peerURLs\":"), member.peerUrls());
        list(out.append(",\"clientURLs\":"), member.clientUrls());
        return out.append('}').toString();
    }

    private static void list(StringBuilder out, List<String> urls) {
        if (urls.isEmpty()) {
            out.append("[]");
        } else {
            JsonQuote.appendList(out, urls);
        }
    }

    /**
     * Makes a change that needs root's rights. Like in upstream, callers of this API have no user
     * of API v3, so they are refused when its authentication is on.
     */
    private <T> CompletableFuture<T> asAdmin(Supplier<CompletableFuture<T>> change) {
        if (member.stores().auth().isAuthEnabled()) {
            throw new IllegalStateException(
                    "API v2 can't change members while authentication is enabled: "
                            + Caller.ANONYMOUS);
        }
        return change.get();
    }

    private CompletableFuture<V2Answer> add(List<String> urls) {
        return asAdmin(() -> changes.add(urls, false))
                .handle((added, failure) -> {
                    throwIf(failure, MembershipException.Code.ID_EXISTS, 409, null);
                    throwIf(failure, MembershipException.Code.PEER_URL_EXISTS, 409, null);
                    rethrow(failure);
                    return V2Answer.json(201, json(added) + "\n");
                });
    }

    private CompletableFuture<V2Answer> remove(String name) {
        long id = id(name);
        return asAdmin(() -> changes.remove(id))
                .handle((done, failure) -> {
                    throwIf(
                            failure,
                            MembershipException.Code.ID_REMOVED,
                            410,
                            "Member permanently removed: " + Long.toHexString(id));
                    throwIf(
                            failure,
                            MembershipException.Code.ID_NOT_FOUND,
                            404,
                            "No such member: " + Long.toHexString(id));
                    rethrow(failure);
                    return new V2Answer(204, java.util.Map.of(), "");
                });
    }

    private CompletableFuture<V2Answer> update(String name, HttpRequestHead request, Body body) {
        long id = id(name);
        List<String> urls = urls(request, body);
        return asAdmin(() -> changes.update(id, urls))
                .handle((done, failure) -> {
                    throwIf(failure, MembershipException.Code.PEER_URL_EXISTS, 409, null);
                    throwIf(
                            failure,
                            MembershipException.Code.ID_NOT_FOUND,
                            404,
                            "No such member: " + Long.toHexString(id));
                    rethrow(failure);
                    return new V2Answer(204, java.util.Map.of(), "");
                });
    }

    private static @Nullable Throwable cause(@Nullable Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null
                ? failure.getCause()
                : failure;
    }

    /**
     * @param text the error text; null for that of the failure
     */
    private static void throwIf(
            @Nullable Throwable failure,
            MembershipException.Code code,
            int status,
            @Nullable String text) {
        if (cause(failure) instanceof MembershipException e && e.code() == code) {
            throw refusal(status, text == null ? code.text() : text);
        }
    }

    private static void rethrow(@Nullable Throwable failure) {
        if (failure != null) {
            throw new CompletionException(cause(failure));
        }
    }

    private static long id(String name) {
        if (name.isEmpty()) {
            throw new Refusal(V2Answer.text(405, "Method Not Allowed\n"));
        }
        try {
            return Long.parseUnsignedLong(name, 16);
        } catch (NumberFormatException e) {
            throw refusal(404, "No such member: " + name);
        }
    }

    private static List<String> urls(HttpRequestHead request, Body body) {
        String type =
                request.header("content-type").split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
        if (!type.equals("application/json")) {
            throw refusal(415, "Bad Content-Type " + type + ", accept application/json");
        }
        if (body.isTooLong()) {
            throw refusal(400, "http: request body too large");
        }
        List<String> urls = new ArrayList<>();
        try {
            JsonNode tree = JSON.readTree(body.bytes());
            tree.path("peerURLs").forEach(url -> urls.add(url.asString("")));
        } catch (JacksonException e) {
            throw refusal(400, "the body should be JSON: " + e.getOriginalMessage());
        }
        if (urls.isEmpty()) {
            throw refusal(400, "no valid URLs given");
        }
        urls.forEach(MembersHandler::requireUrl);
        return urls;
    }

    private static void requireUrl(String url) {
        String text = url.strip();
        if (text.matches("unixs?:.*")) {
            return;
        }
        if (!text.matches("https?:.*")) {
            throw refusal(400, "URL scheme must be http, https, unix, or unixs: " + text);
        }
        String rest = text.replaceFirst("https?:(//)?", "");
        int slash = rest.indexOf('/');
        if (!(slash < 0 ? rest : rest.substring(0, slash)).matches("(\\[[^]]*]|[^:]*):[0-9]*")) {
            throw refusal(400, "URL address does not have the form \"host:port\": " + text);
        }
        if (slash >= 0) {
            throw refusal(400, "URL must not contain a path: " + text);
        }
    }
}
