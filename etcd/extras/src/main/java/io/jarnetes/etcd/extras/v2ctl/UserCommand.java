package io.jarnetes.etcd.extras.v2ctl;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.etcd.access.client.ClientConfig.Login;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.ctl.text.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** {@code user add}, {@code get}, {@code list} and so on. */
final class UserCommand extends GroupCommand {
    private static final String PATH = AuthCommand.PATH + "/users";
    private static final Map<String, String> SUMMARIES = new LinkedHashMap<>();

    static {
        SUMMARIES.put("add", "add a new user for the etcd cluster");
        SUMMARIES.put("get", "get details for a user");
        SUMMARIES.put("list", "list all current users");
        SUMMARIES.put("remove", "remove a user for the etcd cluster");
        SUMMARIES.put("grant", "grant roles to an etcd user");
        SUMMARIES.put("revoke", "revoke roles for an etcd user");
        SUMMARIES.put("passwd", "change password for a user");
    }

    private @Nullable Flag<List<String>> roles;

    UserCommand() {
        super("user", SUMMARIES);
    }

    @Override
    public void declare(Flags flags) {
        roles = flags.stringArray("roles", List.of(), "");
    }

    @Override
    void run(V2Commands tool, String what, List<String> words) {
        if (what.equals("list")) {
            requireNone(words);
            texts(accepted(tool.api().get(PATH), OK).get("users"), "user")
                    .forEach(tool.out()::println);
            return;
        }
        List<String> named = Objects.requireNonNull(roles).get();
        boolean changesRoles = what.equals("grant") || what.equals("revoke");
        if (changesRoles && named.isEmpty()) {
            throw new ExitException("No roles specified; please use `--roles`");
        }
        String user = only(words, "Please provide a username");
        switch (what) {
            case "add" -> {
                Login login = tool.login(user, "New password: ");
                send(tool, login.user(), "password", login.password());
                tool.out().println("User " + login.user() + " created");
            }
            case "passwd" -> {
                send(tool, user, "password", tool.host().password().apply("New password: "));
                tool.out().println("Password updated");
            }
            case "remove" -> {
                accepted(tool.api().send("DELETE", PATH + "/" + user, ""), OK);
                tool.out().println("User " + user + " removed");
            }
            case "get" -> {
                Map<?, ?> found = accepted(tool.api().get(PATH + "/" + user), OK);
                tool.out().println("User: " + text(found, "user"));
                List<String> names = texts(found.get("roles"), "role");
                // Upstream prints an empty word for each role before the names.
                tool.out().println("Roles: " + " ".repeat(names.size()) + String.join(" ", names));
            }
            default -> {
                send(tool, user, what, named);
                tool.out().println("User " + user + " updated");
            }
        }
    }

    private static void send(V2Commands tool, String user, String field, Object value) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("user", user);
        body.put(field, value);
        accepted(tool.api().send("PUT", PATH + "/" + user, Json.of(body)), OK, CREATED);
    }
}
