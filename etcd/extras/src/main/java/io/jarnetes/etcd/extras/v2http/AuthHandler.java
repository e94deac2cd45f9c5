package io.jarnetes.etcd.extras.v2http;

import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import io.jarnetes.etcd.server.exchange.Reply;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.storage.v2store.V2Exception;
import io.jarnetes.text.JsonQuote;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Requests below {@code /v2/auth}; each runs on a virtual thread, because it waits for Raft. */
final class AuthHandler {
    private static final String PATH = "/v2/auth/";
    private static final JsonMapper JSON = JsonMapper.shared();

    private final EtcdMember member;
    private final V2Users users;
    private final Access access;

    AuthHandler(EtcdMember member, V2Users users, Access access) {
        this.member = member;
        this.users = users;
        this.access = access;
    }

    void answer(HttpRequestHead request, Body body, Reply reply) {
        List<String> parts =
                new ArrayList<>(List.of(request.path().substring(PATH.length()).split("/")));
        boolean one = parts.size() > 1 || parts.getFirst().equals("enable");
        boolean allowed =
                one
                        ? V2Answer.allows(request, reply, "GET", "PUT", "DELETE")
                        : V2Answer.allows(request, reply, "GET");
        if (allowed) {
            Thread.ofVirtual()
                    .name("etcd-v2-auth")
                    .start(() -> {
                        if (!reply.share().isClosed()) {
                            answered(request, body, parts).write(reply);
                        }
                    });
        }
    }

    private V2Answer answered(HttpRequestHead request, Body body, List<String> parts) {
        boolean open = parts.getFirst().equals("enable") && request.method().equals("GET");
        try {
            if (!open && !access.isRoot(request)) {
                return V2Answer.message(401, "Insufficient credentials");
            }
            return answer(request, body, parts).with(V2Api.clusterHeader(member));
        } catch (Refusal refusal) {
            return refusal.answer().with(V2Api.clusterHeader(member));
        } catch (V2Exception e) {
            return V2Answer.json(e.error().status(), e.json() + "\n");
        } catch (RuntimeException e) {
            member.log().warn("unexpected v2 response error", "internal-server-error", e);
            return V2Answer.message(500, "Internal Server Error");
        }
    }

    private V2Answer answer(HttpRequestHead request, Body body, List<String> parts) {
        if (parts.size() > 2) {
            throw new Refusal(400, "Invalid path");
        }
        String name = parts.size() < 2 ? "" : parts.get(1);
        return switch (parts.getFirst()) {
            case "enable" -> enable(request.method());
            case "users" -> name.isEmpty() ? allUsers() : user(name, request.method(), body);
            case "roles" -> name.isEmpty() ? allRoles() : role(name, request.method(), body);
            default -> V2Answer.text(404, "404 page not found\n");
        };
    }

    private static V2Answer json(int status, String text) {
        return V2Answer.json(status, text.isEmpty() ? "" : text + "\n");
    }

    private V2Answer enable(String method) {
        switch (method) {
            case "PUT" -> users.enable();
            case "DELETE" -> users.disable();
            default -> {
                return json(200, "{\"enabled\":" + users.isEnabled() + "}");
            }
        }
        return json(200, "");
    }

    private static JsonNode parsed(Body body) {
        try {
            JsonNode tree = JSON.readTree(body.bytes());
            if (!body.isTooLong() && tree.isObject()) {
                return tree;
            }
        } catch (JacksonException e) {
            // Invalid JSON and JSON of the wrong type get the same answer.
        }
        throw new Refusal(400, "Invalid JSON in request body.");
    }

    // Roles

    private V2Answer allRoles() {
        String all =
                users.roles().stream()
                        .map(name -> users.role(name).json())
                        .collect(Collectors.joining(","));
        return json(200, "{\"roles\":[" + all + "]}");
    }

    private V2Answer role(String name, String method, Body body) {
        switch (method) {
            case "GET" -> {
                return json(200, users.role(name).json());
            }
            case "DELETE" -> {
                users.deleteRole(name);
                return json(200, "");
            }
            default -> {}
        }
        JsonNode tree = parsed(body);
        V2Role role = V2Role.of(tree);
        if (!role.name().equals(name)) {
            throw new Refusal(400, "Role JSON name does not match the name in the URL");
        }
        V2Role grant = V2Role.of(name, tree.path("grant"));
        V2Role revoke = V2Role.of(name, tree.path("revoke"));
        if (grant.isEmpty() && revoke.isEmpty()) {
            return json(201, users.create(role).json());
        }
        if (!role.isEmpty()) {
            throw new Refusal(400, "Role JSON contains both permissions and grant/revoke");
        }
        return json(200, users.update(name, grant, revoke).json());
    }

    // Users

    private V2Answer allUsers() {
        String all =
                users.users().stream()
                        .map(name -> withRoles(users.user(name), false))
                        .collect(Collectors.joining(","));
        return json(200, "{\"users\":" + (all.isEmpty() ? "null" : "[" + all + "]") + "}");
    }

    /**
     * @param all whether a missing role is an error
     */
    private String withRoles(V2User user, boolean all) {
        StringBuilder out = new StringBuilder();
        JsonQuote.append(out.append("{\"user\":"), user.name());
        String roles =
                V2Role.orNone(user.roles()).stream()
                        .map(name -> all ? users.role(name) : users.findRole(name))
                        .filter(Objects::nonNull)
                        .map(V2Role::json)
                        .collect(Collectors.joining(","));
        return out.append(roles.isEmpty() ? "}" : ",\"roles\":[" + roles + "]}").toString();
    }

    private V2Answer user(String name, String method, Body body) {
        switch (method) {
            case "GET" -> {
                return json(200, withRoles(users.user(name), true));
            }
            case "DELETE" -> {
                users.delete(name);
                return json(200, "");
            }
            default -> {}
        }
        JsonNode tree = parsed(body);
        V2User user = V2User.of(tree);
        if (!user.name().equals(name)) {
            throw new Refusal(400, "User JSON name does not match the name in the URL");
        }
        List<String> grant = V2Role.orNone(V2Role.strings(tree.path("grant")));
        List<String> revoke = V2Role.orNone(V2Role.strings(tree.path("revoke")));
        boolean withRoles = !V2Role.orNone(user.roles()).isEmpty();
        boolean changes = !grant.isEmpty() || !revoke.isEmpty();
        if (changes && withRoles) {
            throw new Refusal(400, "User JSON contains both roles and grant/revoke");
        }
        boolean created = !changes && !withRoles && users.find(name) == null;
        V2User now = created || withRoles ? users.create(user) : users.update(user, grant, revoke);
        return json(created ? 201 : 200, now.withPassword("").json());
    }
}
