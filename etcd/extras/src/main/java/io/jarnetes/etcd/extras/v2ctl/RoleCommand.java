package io.jarnetes.etcd.extras.v2ctl;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.ctl.text.Json;
import io.jarnetes.net.client.WholeResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** {@code role add}, {@code get}, {@code grant} and so on. */
final class RoleCommand extends GroupCommand {
    private static final String PATH = AuthCommand.PATH + "/roles";
    private static final Map<String, String> SUMMARIES = new LinkedHashMap<>();

    static {
        SUMMARIES.put("add", "add a new role for the etcd cluster");
        SUMMARIES.put("get", "get details for a role");
        SUMMARIES.put("list", "list all roles");
        SUMMARIES.put("remove", "remove a role from the etcd cluster");
        SUMMARIES.put("grant", "grant path matches to an etcd role");
        SUMMARIES.put("revoke", "revoke path matches for an etcd role");
    }

    private @Nullable Flag<String> path;
    private final List<Flag<Boolean>> access = new ArrayList<>();

    RoleCommand() {
        super("role", SUMMARIES);
    }

    @Override
    public void declare(Flags flags) {
        path = flags.string("path", "", "");
        for (String name : List.of("read", "write", "readwrite", "rw")) {
            access.add(flags.bool(name, false, ""));
        }
    }

    @Override
    void run(V2Commands tool, String what, List<String> words) {
        if (what.equals("list")) {
            requireNone(words);
            WholeResponse response = tool.api().get(PATH);
            if (response.status() != OK) {
                throw new ExitException("unexpected status code " + response.status());
            }
            texts(accepted(response, OK).get("roles"), "role").forEach(tool.out()::println);
            return;
        }
        Map<String, Object> rights =
                what.equals("grant") || what.equals("revoke") ? rights() : Map.of();
        String role = only(words, "Please provide a role name");
        String at = PATH + "/" + role;
        switch (what) {
            case "add" -> {
                if (tool.api().get(at).status() == OK) {
                    throw new ExitException("Role " + role + " already exists");
                }
                accepted(tool.api().send("PUT", at, Json.of(Map.of("role", role))), OK, CREATED);
                tool.out().println("Role " + role + " created");
            }
            case "remove" -> {
                accepted(tool.api().send("DELETE", at, ""), OK);
                tool.out().println("Role " + role + " removed");
            }
            case "get" -> {
                Map<?, ?> found = accepted(tool.api().get(at), OK);
                tool.out().println("Role: " + text(found, "role"));
                print(tool, found, "Read");
                print(tool, found, "Write");
            }
            default -> {
                accepted(tool.api().get(at), OK);
                Map<String, Object> body = new LinkedHashMap<>();
                body.put("role", role);
                body.put(what, Map.of("kv", rights));
                accepted(tool.api().send("PUT", at, Json.of(body)), OK);
                tool.out().println("Role " + role + " updated");
            }
        }
    }

    private static void print(V2Commands tool, Map<?, ?> role, String access) {
        tool.out().println("KV " + access + ":");
        Object kv = role.get("permissions") instanceof Map<?, ?> all ? all.get("kv") : null;
        if (kv instanceof Map<?, ?> rights) {
            texts(rights.get(access.toLowerCase(java.util.Locale.ROOT)), "")
                    .forEach(path -> tool.out().println("\t" + path));
        }
    }

    /** The permissions to grant or revoke, from the flags. */
    private Map<String, Object> rights() {
        String to = Objects.requireNonNull(path).get();
        if (to.isEmpty()) {
            throw new ExitException("No path specified; please use `--path`");
        }
        if (!to.startsWith("/")) {
            throw new ExitException("Not canonical path; please use `--path=/" + to + "`");
        }
        boolean read = access.get(0).get();
        boolean write = access.get(1).get();
        boolean both = access.get(2).get() || access.get(3).get();
        if ((read ? 1 : 0) + (write ? 1 : 0) + (both ? 1 : 0) != 1) {
            throw new ExitException("Please specify exactly one of --read, --write or --readwrite");
        }
        Map<String, Object> rights = new LinkedHashMap<>();
        rights.put("read", read || both ? List.of(to) : List.of());
        rights.put("write", write || both ? List.of(to) : List.of());
        return rights;
    }
}
