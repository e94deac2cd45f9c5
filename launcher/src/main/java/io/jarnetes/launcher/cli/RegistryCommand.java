package io.jarnetes.launcher.cli;

import io.jarnetes.backup.InspectException;
import io.jarnetes.backup.export.Export;
import io.jarnetes.backup.files.Revisions;
import io.jarnetes.backup.files.Steps;
import io.jarnetes.backup.registry.Comparison;
import io.jarnetes.backup.registry.DeletedKey;
import io.jarnetes.backup.registry.KeyHistory;
import io.jarnetes.backup.registry.Listing;
import io.jarnetes.backup.registry.Printable;
import io.jarnetes.backup.registry.Registry;
import io.jarnetes.backup.registry.RegistryOutput;
import io.jarnetes.backup.salvage.Marks;
import io.jarnetes.backup.salvage.SalvagedStore;
import io.jarnetes.backup.usage.Usage;
import io.jarnetes.backup.usage.UsageMeter;
import io.jarnetes.backup.values.KeyText;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.output.Suggestion;
import io.jarnetes.base.output.Terminal;
import io.jarnetes.challenges.files.ChallengePolicy;
import io.jarnetes.cluster.directory.DirectoryLock;
import io.jarnetes.cluster.keys.EncryptionFiles;
import io.jarnetes.cluster.keys.OverwrittenValues;
import io.jarnetes.cluster.keys.UnreadableValues;
import io.jarnetes.cluster.observe.Observer;
import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.access.reader.ReadException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** {@code jarnetes registry}: shows as objects what API servers store in etcd. */
public final class RegistryCommand extends OwnCommand {

    private static final String USAGE =
            """
            Usage:
              jarnetes registry ls [TYPE] [-n NAMESPACE] [--deleted]
              jarnetes registry get OBJECT [--rev REVISION]
              jarnetes registry history OBJECT
              jarnetes registry diff OBJECT [REVISION [REVISION]]
              jarnetes registry du [TYPE] [-n NAMESPACE] [--top N]
              jarnetes registry changes [FROM [TO]] [--type TYPE] [-n NAMESPACE] [--all]
              jarnetes registry export OBJECT|TYPE [--rev REVISION] [--secrets] [--output-dir DIR]
              jarnetes registry export [OBJECT|TYPE] --deleted-since REVISION [--output-dir DIR]
              jarnetes registry repair KEY [--remove] [--data-dir DIR]

            Shows what API servers keep in etcd or in a backup of it, whether it is JSON, protobuf or
            encrypted: `ls` the keys, `get` an object, `history` who wrote it when, and `diff` what a
            write changed, the last one unless revisions are given.

            `du` shows what fills etcd. `changes` lists what was created, changed and deleted; FROM
            and TO are revisions or backups, and without them the oldest and the newest revision.

            `export` prints an object, a type, or a namespace with its content; if it is deleted, as it
            was before. Pipe that into
            `%s -f -`.
            With --output-dir it writes files, and prints commands that also restore field managers,
            owners, retained volumes, a CRD's objects and their status, and that undo later changes.

            `repair` is the only one that writes. If an object's key in a running `up` was overwritten,
            it saves the bad value in a file, and puts back the last good one from etcd's history.

            OBJECT is a key, /registry/deployments/default/web, or what kubectl would take:
            deploy/web, deployments/default/web, deploy web, ns/shop.
            """
                    .formatted(Export.APPLY);

    private static final Map<String, Integer> MOST_WORDS =
            Map.of(
                    "ls", 1, "get", 2, "history", 2, "diff", 4, "du", 1, "changes", 2, "export", 2,
                    "repair", 1);

    private static final String REVISION = "[1-9][0-9]{0,17}";

    private final RegistrySource source = new RegistrySource(flags);
    private final Flag<String> snapshot = source.snapshotFlag();
    private final Flag<String> prefix = source.prefixFlag();
    private final Flag<String> namespace =
            flags.string("namespace", "", "The namespace of names without one.");
    private final Flag<Long> revision =
            flags.revision("rev", "The object as of this revision of etcd.");
    private final Flag<String> output = flags.string("output", "text", "text, yaml or json.");
    private final Flag<Boolean> managedFields =
            flags.bool("show-managed-fields", false, "Show metadata.managedFields too.");
    private final Flag<Boolean> deleted =
            flags.bool("deleted", false, "List the deleted keys whose values can still be read.");
    private final Flag<Integer> top =
            flags.number("top", 10, 1, 10_000, "How many rows each table of `du` has.");
    private final Flag<String> type = flags.string("type", "", "Only the changes of this type.");
    private final Flag<Boolean> all =
            flags.bool("all", false, "The changes of Leases, Events and heartbeats too.");
    private final Flag<Boolean> remove =
            flags.bool("remove", false, "For repair: delete the key if it has no good value.");
    private final RegistryExport export =
            new RegistryExport(flags, snapshot, namespace, revision, output);

    public RegistryCommand() {
        super("registry", USAGE);
        flags.shorthand('n', namespace);
        flags.shorthand('o', output);
    }

    @Override
    public List<String> words() {
        return List.of("ls", "get", "history", "diff", "du", "changes", "export", "repair");
    }

    @Override
    protected int run(Invocation invocation, List<String> words) {
        String command = check(words);
        if (command.equals("repair")) {
            repair(words.getLast(), invocation);
            return 0;
        }
        List<String> rest = words.subList(1, words.size());
        RegistryOutput out =
                new RegistryOutput(
                        invocation.out(),
                        output.get(),
                        Terminal.width(invocation),
                        managedFields.get());
        CommandName name = CommandName.of(invocation.env());
        Consumer<String> notes =
                note -> invocation.err().println("registry: " + Printable.line(name.in(note)));
        String key = command.equals("changes") ? "" : keyIn(rest);
        try (Registries stores = new Registries(source, snapshot, prefix, key, invocation)) {
            try {
                switch (command) {
                    case "ls" -> ls(stores.main(), rest, out);
                    case "du" -> du(stores.main(), rest, invocation, out);
                    case "changes" -> changes(stores, rest, invocation, out, notes);
                    case "export" -> export.run(stores.main(), rest, invocation, out, notes);
                    default -> object(command, stores.main(), rest, out);
                }
            } catch (ReadException e) {
                throw new UserException(Printable.line(stores.explained(e)), e);
            } catch (UserException | InspectException e) {
                throw new UserException(Printable.line(String.valueOf(e.getMessage())), e);
            }
            stores.warnings().forEach(notes);
            return 0;
        }
    }

    /** The key or folder of keys that the words begin with; empty if they have a name instead. */
    private static String keyIn(List<String> words) {
        boolean isKey = !words.isEmpty() && words.getFirst().startsWith("/");
        return isKey ? KeyText.parse(words.getFirst()) : "";
    }

    private String check(List<String> words) {
        String commands = String.join(", ", words());
        if (words.isEmpty()) {
            throw new UserException(
                    "`registry` needs one of %s; `jarnetes registry --help` explains them"
                            .formatted(commands));
        }
        String command = words.getFirst();
        Integer most = MOST_WORDS.get(command);
        if (most == null) {
            String close = Suggestion.of(command, words());
            throw new UserException(
                    "unknown command \"%s\"%s"
                            .formatted(command, close.isEmpty() ? ": " + commands : close));
        }
        if (command.equals("repair") && !(words.size() > 1 && words.get(1).startsWith("/"))) {
            throw new UserException(
                    "`registry repair` needs a key, such as /registry/deployments/default/web");
        }
        boolean chosenByFlags = command.equals("export") && export.needsNoObject();
        if (words.size() == 1 && !command.matches("ls|du|changes") && !chosenByFlags) {
            throw new UserException(
                    "`registry %s` needs an object, such as deployments/default/web"
                            .formatted(command));
        }
        if (words.size() - 1 > most
                || (command.equals("export") && words.size() > 2 && words.get(1).contains("/"))) {
            throw unexpected(command, words.getLast());
        }
        if (!RegistryOutput.FORMATS.contains(output.get())) {
            throw new UserException(
                    "--output %s: must be text, yaml or json".formatted(output.get()));
        }
        if (revision.changed() && !command.matches("get|export")) {
            throw new UserException(
                    "--rev is for `registry get` and `export`; `diff` and `changes` take revisions"
                            + " as arguments");
        }
        if (managedFields.changed() && command.matches("du|changes|export")) {
            throw new UserException("--show-managed-fields is for `registry get` and `diff`");
        }
        Map.<Flag<?>, String>of(
                        deleted, "ls", top, "du", type, "changes", all, "changes", remove, "repair")
                .forEach((flag, owner) -> {
                    if (flag.changed() && !owner.equals(command)) {
                        throw new UserException(
                                "--%s is for `registry %s`".formatted(flag.name(), owner));
                    }
                });
        export.check(command);
        return command;
    }

    private static UserException unexpected(String command, String word) {
        return new UserException(
                "`registry %s` takes no argument \"%s\"; `jarnetes registry --help` shows its usage"
                        .formatted(command, word));
    }

    private void repair(String key, Invocation invocation) {
        flags.refuseAllBut(List.of(remove, source.dataDir), "`registry repair` has no flag");
        Path dir = OwnFlags.directory(source.dataDir);
        if (!DirectoryLock.isHeld(dir)) {
            throw new UserException(ChallengePolicy.orUsual(dir).nothingRuns(dir));
        }
        try (Observer observer = Observer.of(dir);
                UnreadableValues values = new UnreadableValues(observer, EncryptionFiles.of(dir))) {
            new OverwrittenValues(observer, values)
                    .repair(key, remove.get(), invocation.out()::println);
        } catch (IOException e) {
            throw UserException.because(key + " can't be repaired", e);
        }
    }

    private void ls(Registry registry, List<String> words, RegistryOutput out) {
        if (deleted.get()) {
            out.deleted(
                    DeletedKey.find(
                            registry, registry.filter(String.join("", words), namespace.get())));
        } else if (words.isEmpty() && namespace.get().isEmpty()) {
            out.types(new Listing(registry).types());
        } else if (words.isEmpty()) {
            throw new UserException(
                    "`registry ls` needs a type with --namespace: `jarnetes registry ls pods -n %s`"
                            .formatted(ShellSyntax.current().quoted(namespace.get())));
        } else {
            out.keys(new Listing(registry).keys(words.getFirst(), namespace.get()));
        }
    }

    private void du(
            Registry registry, List<String> words, Invocation invocation, RegistryOutput out) {
        Usage usage;
        try (Steps steps = new Steps(invocation)) {
            steps.begin("Measuring");
            usage =
                    new UsageMeter(
                                    registry.store(),
                                    registry.values(),
                                    registry.names(),
                                    registry.filter(String.join("", words), namespace.get()),
                                    top.get(),
                                    steps::reached)
                            .measure(registry.newest());
        }
        usage.problems().forEach(problem -> registry.unreadable(problem, problem));
        out.usage(usage);
        for (String alarm : registry.store().alarms()) {
            invocation
                    .err()
                    .printf(
                            "Warning: etcd has the alarm %s, and refuses writes until `etcdctl alarm disarm`%n",
                            alarm);
        }
    }

    private void changes(
            Registries stores,
            List<String> words,
            Invocation invocation,
            RegistryOutput out,
            Consumer<String> notes) {
        if (words.size() == 2 && words.stream().noneMatch(word -> word.matches("[0-9]+"))) {
            stores.refuseMain();
        }
        Comparison.Side to =
                words.size() < 2
                        ? new Comparison.Side(stores.main(), stores.main().newest())
                        : side(stores, words.getLast());
        Comparison.Side from =
                words.isEmpty()
                        ? new Comparison.Side(to.registry(), to.registry().oldest())
                        : side(stores, words.getFirst());
        if (from.store() == to.store() && from.revision() > to.revision()) {
            throw new UserException("`registry changes` takes the earlier revision first");
        }
        // Only the earlier backup may still know the type.
        Registry naming =
                to.registry().names().type(type.get()).isEmpty()
                                && from.registry().names().type(type.get()).isPresent()
                        ? from.registry()
                        : to.registry();
        boolean noise =
                all.get()
                        || to.registry()
                                .names()
                                .type(type.get())
                                .filter(named -> Comparison.NOISE.contains(named.name()))
                                .isPresent();
        Comparison comparison =
                new Comparison(from, to, naming.filter(type.get(), namespace.get()), noise);
        Comparison.Result result;
        try (Steps steps = new Steps(invocation)) {
            result = comparison.run(steps);
        }
        out.changes(result);
        if (result.leftOut() > 0) {
            notes.accept(
                    "Leases, Events and heartbeats left out: %d; --all shows them"
                            .formatted(result.leftOut()));
        }
        requireRead(from.registry(), comparison::isUncompared);
        requireRead(to.registry(), comparison::isUncompared);
    }

    /** Fails a command that has printed what it could, but needed values that can't be read. */
    private static void requireRead(Registry registry, Predicate<String> needed) {
        Optional<String> problem = registry.problem(needed);
        if (problem.isPresent() && !(registry.store() instanceof SalvagedStore)) {
            throw new UserException("the result is incomplete: " + problem.get());
        }
    }

    private static Comparison.Side side(Registries stores, String word) {
        if (!word.matches("[0-9]+")) {
            Registry backup = stores.backup(word);
            return new Comparison.Side(backup, backup.newest());
        }
        Registry registry = stores.main();
        return new Comparison.Side(registry, Revisions.require(registry.store(), revision(word)));
    }

    private void object(String command, Registry registry, List<String> words, RegistryOutput out) {
        // Like kubectl, accepts `deploy web` for `deploy/web`.
        boolean apart = words.size() > 1 && !words.getFirst().contains("/");
        String object = apart ? words.get(0) + "/" + words.get(1) : words.getFirst();
        String key = registry.key(object, namespace.get(), revision.get());
        switch (command) {
            case "get" -> get(registry, key, out);
            case "history" -> {
                out.history(KeyHistory.of(registry, key));
                requireRead(registry, key::equals);
            }
            default -> diff(registry, key, words.subList(apart ? 2 : 1, words.size()), out);
        }
    }

    private void get(Registry registry, String key, RegistryOutput out) {
        Pair found = registry.store().get(key, revision.get());
        if (found == null) {
            throw registry.missing(key, revision.get());
        }
        out.object(found, registry.read(found), Marks.of(registry.store(), found));
    }

    private static long revision(String word) {
        if (!word.matches(REVISION)) {
            throw new UserException(
                    "\"%s\" isn't a revision: `registry history` lists those of an object"
                            .formatted(word));
        }
        return Long.parseLong(word);
    }

    private static void diff(
            Registry registry, String key, List<String> revisions, RegistryOutput out) {
        List<Long> chosen = new ArrayList<>();
        revisions.forEach(word -> chosen.add(revision(word)));
        if (chosen.isEmpty()) {
            long last = KeyHistory.of(registry, key).getLast().revision();
            chosen.addAll(List.of(last - 1, last));
        } else if (chosen.size() == 1) {
            // Reading this key tells the revision, even to a user who may read no others.
            chosen.add(registry.store().keys(key, 0, _ -> {}));
        }
        RegistryOutput.Side then = registry.side(key, chosen.getFirst());
        RegistryOutput.Side now = registry.side(key, chosen.getLast());
        if (then.object() == null && now.object() == null) {
            throw registry.missing(key, now.revision());
        }
        out.diff(then, now);
    }
}
