package io.jarnetes.launcher.registry;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.etcd.ctl.client.ClientException;
import io.jarnetes.etcd.ctl.etcdctl.KeyReader;
import io.jarnetes.etcd.ctl.etcdctl.KeyReader.State;
import io.jarnetes.etcd.ctl.etcdctl.KeyReader.Written;
import io.jarnetes.launcher.commands.OwnCommand;
import io.jarnetes.launcher.text.Suggestion;
import io.jarnetes.launcher.text.Terminal;
import io.jarnetes.launcher.text.UserException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/** {@code jarnetes registry}: shows as objects what API servers store in etcd. */
public final class RegistryCommand extends OwnCommand {

    private static final String USAGE =
            """
            Usage:
              jarnetes registry ls [TYPE] [-n NAMESPACE]
              jarnetes registry get OBJECT [--rev REVISION]
              jarnetes registry history OBJECT
              jarnetes registry diff OBJECT [REVISION [REVISION]]

            Shows what API servers keep in etcd, whether it is JSON, protobuf or encrypted: `ls` the
            keys, `get` an object, `history` who wrote it when, and `diff` what a write changed, the
            last one unless revisions are given.

            OBJECT is a key, /registry/deployments/default/web, or what kubectl would take:
            deploy/web, deployments/default/web, deploy web.
            """;

    private static final Map<String, Integer> MOST_WORDS =
            Map.of("ls", 1, "get", 2, "history", 2, "diff", 4);

    private final RegistrySource source = new RegistrySource(flags);
    private final Flag<String> namespace =
            flags.string("namespace", "", "The namespace of names without one.");
    private final Flag<Integer> revision =
            flags.number("rev", 0, 0, Integer.MAX_VALUE, "The object as of this revision of etcd.");
    private final Flag<String> output = flags.string("output", "text", "text, yaml or json.");
    private final Flag<Boolean> managedFields =
            flags.bool("show-managed-fields", false, "Show metadata.managedFields too.");

    public RegistryCommand() {
        super("registry", USAGE);
        flags.shorthand('n', namespace);
        flags.shorthand('o', output);
    }

    @Override
    public List<String> words() {
        return List.of("ls", "get", "history", "diff");
    }

    @Override
    protected int run(Invocation invocation, List<String> words) {
        String command = check(words);
        RegistryOutput out =
                new RegistryOutput(
                        invocation.out(),
                        output.get(),
                        Terminal.width(invocation),
                        managedFields.get());
        RegistrySource.Source found = source.find(invocation.env());
        try (KeyReader etcd = new KeyReader(found.etcd())) {
            Registry registry = new Registry(etcd, found.values());
            List<String> rest = words.subList(1, words.size());
            if (command.equals("ls")) {
                ls(registry, rest, out);
                return 0;
            }
            // Like kubectl, accepts `deploy web` for `deploy/web`.
            boolean apart = rest.size() > 1 && !rest.getFirst().contains("/");
            String object = apart ? rest.get(0) + "/" + rest.get(1) : rest.getFirst();
            List<String> revisions = rest.subList(apart ? 2 : 1, rest.size());
            String key = registry.key(object, namespace.get());
            switch (command) {
                case "get" -> get(registry, key, out);
                case "history" -> out.history(registry.history(key));
                default -> diff(registry, key, revisions, out);
            }
            return 0;
        } catch (ClientException e) {
            throw new UserException(explained(e.text(), found.etcd().endpoints()), e);
        }
    }

    private String check(List<String> words) {
        if (words.isEmpty()) {
            throw new UserException(
                    "`registry` needs one of ls, get, history and diff; `jarnetes registry --help`"
                            + " explains them");
        }
        String command = words.getFirst();
        Integer most = MOST_WORDS.get(command);
        if (most == null) {
            String close = Suggestion.of(command, words());
            throw new UserException(
                    "unknown command \"%s\"%s"
                            .formatted(
                                    command,
                                    close.isEmpty() ? ": ls, get, history or diff" : close));
        }
        if (words.size() == 1 && !command.equals("ls")) {
            throw new UserException(
                    "`registry %s` needs an object, such as deployments/default/web"
                            .formatted(command));
        }
        if (words.size() - 1 > most) {
            throw new UserException(
                    "`registry %s` takes no argument \"%s\"; `jarnetes registry --help` shows its usage"
                            .formatted(command, words.getLast()));
        }
        if (!RegistryOutput.FORMATS.contains(output.get())) {
            throw new UserException(
                    "--output %s: must be text, yaml or json".formatted(output.get()));
        }
        if (revision.changed() && !command.equals("get")) {
            throw new UserException(
                    "--rev is for `registry get`; `registry diff` takes revisions as arguments"
                            + " after the object");
        }
        return command;
    }

    private void ls(Registry registry, List<String> words, RegistryOutput out) {
        if (words.isEmpty() && namespace.get().isEmpty()) {
            out.types(registry.types());
        } else if (words.isEmpty()) {
            throw new UserException(
                    "`registry ls` needs a type with --namespace: `jarnetes registry ls pods -n %s`"
                            .formatted(namespace.get()));
        } else {
            out.keys(registry.keys(words.getFirst(), namespace.get()));
        }
    }

    private void get(Registry registry, String key, RegistryOutput out) {
        State state = registry.at(key, revision.get());
        Written found = state.found();
        if (found == null) {
            throw registry.missing(key, revision.get());
        }
        out.object(found, registry.read(found));
    }

    private static void diff(
            Registry registry, String key, List<String> revisions, RegistryOutput out) {
        List<Long> chosen = new ArrayList<>();
        for (String word : revisions) {
            if (!word.matches("[1-9][0-9]{0,17}")) {
                throw new UserException(
                        "\"%s\" isn't a revision: `registry history` lists those of an object"
                                .formatted(word));
            }
            chosen.add(Long.valueOf(word));
        }
        if (chosen.isEmpty()) {
            List<Written> writes = registry.history(key).writes();
            chosen.add(writes.getLast().revision() - 1);
            chosen.add(writes.getLast().revision());
        }
        long from = chosen.getFirst();
        State then = registry.at(key, from);
        State now = registry.at(key, chosen.size() > 1 ? chosen.get(1) : 0);
        long to = chosen.size() > 1 ? chosen.get(1) : now.revision();
        if (then.found() == null && now.found() == null) {
            throw registry.missing(key, to);
        }
        out.diff(side(registry, key, from, then), side(registry, key, to, now));
    }

    private static RegistryOutput.Side side(
            Registry registry, String key, long revision, State state) {
        ObjectNode object = registry.object(state.found());
        if (object == null && state.found() != null) {
            throw new UserException(
                    "%s isn't an object at revision %d; `jarnetes registry get %s --rev %d` shows its value"
                            .formatted(key, revision, key, revision));
        }
        return new RegistryOutput.Side(key, revision, object);
    }

    /** Turns errors of etcd into messages that say what to do. */
    private static String explained(String error, List<String> endpoints) {
        if (error.contains("has been compacted")) {
            return "that revision was compacted; `jarnetes registry history` lists the revisions of"
                    + " an object that are left";
        }
        if (error.contains("future revision")) {
            return "etcd hasn't reached that revision yet";
        }
        if (error.contains("user name is empty")) {
            return "this etcd needs a user: --user NAME:PASSWORD";
        }
        String where = String.join(",", endpoints);
        return error.startsWith("etcdserver: ")
                ? "etcd at %s answers: %s".formatted(where, error)
                : "no etcd answers at %s (%s): check that it is running, and that --endpoints, --cacert, --cert and --key are right; if it is only slow, raise --command-timeout"
                        .formatted(where, error);
    }
}
