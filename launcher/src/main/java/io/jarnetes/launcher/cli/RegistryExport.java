package io.jarnetes.launcher.cli;

import io.jarnetes.backup.export.Export;
import io.jarnetes.backup.export.ExportFolder;
import io.jarnetes.backup.export.ExportStream;
import io.jarnetes.backup.export.Request;
import io.jarnetes.backup.registry.Registry;
import io.jarnetes.backup.registry.RegistryOutput;
import io.jarnetes.backup.salvage.SalvagedStore;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.os.Folders;
import io.jarnetes.os.Platform;
import io.jarnetes.os.UserShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The flags and the output of {@code jarnetes registry export}. */
final class RegistryExport extends FlagGroup {
    private final Flag<String> snapshot;
    private final Flag<String> namespace;
    private final Flag<Long> revision;
    private final Flag<String> output;
    private final Flag<Boolean> secrets =
            flags.bool("secrets", false, "Export Secrets too, which include Helm's releases.");
    private final Flag<Boolean> owned =
            flags.bool("owned", false, "Export the objects that an operator owns too.");
    private final Flag<Boolean> uncertain =
            flags.bool(
                    "uncertain",
                    false,
                    "With --salvage, export values that may never have been stored too.");
    private final Flag<Long> since =
            flags.revision("deleted-since", "Export what was deleted after this revision.");
    private final Flag<String> folder =
            flags.string(
                    "output-dir",
                    "",
                    "Export into this new folder, and print the commands that apply it.");

    RegistryExport(
            OwnFlags flags,
            Flag<String> snapshot,
            Flag<String> namespace,
            Flag<Long> revision,
            Flag<String> output) {
        super(flags);
        this.snapshot = snapshot;
        this.namespace = namespace;
        this.revision = revision;
        this.output = output;
    }

    boolean needsNoObject() {
        return namespace.changed() || since.changed();
    }

    void check(String command) {
        for (Flag<?> flag : List.of(secrets, owned, uncertain, since, folder)) {
            if (flag.changed() && !command.equals("export")) {
                throw new UserException("--%s is for `registry export`".formatted(flag.name()));
            }
        }
        if (since.changed() && since.get() < 1) {
            throw new UserException(
                    "--deleted-since %d: revisions begin at 1".formatted(since.get()));
        }
        if (since.changed() && revision.changed()) {
            throw new UserException(
                    "--rev can't be used with --deleted-since, which exports each object as it was before its deletion");
        }
        if (folder.changed() && !isFree(OwnFlags.directory(folder))) {
            throw new UserException(
                    "--output-dir %s: name a folder that is new or empty".formatted(folder.get()));
        }
    }

    private static boolean isFree(Path dir) {
        try (Stream<Path> files = Folders.list(dir)) {
            return files.findAny().isEmpty();
        } catch (IOException e) {
            return !Files.exists(dir);
        }
    }

    void run(
            Registry registry,
            List<String> words,
            Invocation invocation,
            RegistryOutput out,
            Consumer<String> notes) {
        if (uncertain.get() && !(registry.store() instanceof SalvagedStore)) {
            throw new UserException("--uncertain needs --salvage");
        }
        Export export = select(registry, words, invocation);
        List<String> commands = List.of();
        if (!export.isEmpty() && (folder.changed() || export.needsFolder())) {
            commands = write(export, folder.changed() ? Path.of(folder.get()) : newFolder());
        } else {
            new ExportStream(export, out::manifest).print(line -> ShellSyntax.current().line(line));
        }
        export.sentences().forEach(notes);
        if (!commands.isEmpty()) {
            notes.accept(
                    (folder.changed()
                                    ? ""
                                    : "one call of kubectl can't apply a CRD with its objects; ")
                            + "run these commands, in this order:");
            // A pipe into kubectl must not swallow them, and one into sh must not run half a job.
            boolean expected = folder.changed() && export.failures().isEmpty();
            commands.forEach((expected ? invocation.out() : invocation.err())::println);
        }
        requireComplete(export, invocation);
        if (export.isEmpty()) {
            throw new UserException("there is nothing to export; " + whereToLook(registry));
        }
    }

    private Export select(Registry registry, List<String> words, Invocation invocation) {
        Runnable checkStop =
                () -> {
                    if (invocation.stop().isDone()) {
                        throw new UserException("interrupted");
                    }
                };
        Export export = new Export(registry, request(words, folder.changed()), checkStop);
        if (folder.changed() || !export.needsFolder()) {
            return export;
        }
        if (export.hasSecrets()) {
            throw new UserException(
                    "a CRD with its objects needs a folder, which would have Secrets in plain text; name one with --output-dir");
        }
        return new Export(registry, request(words, true), checkStop);
    }

    private Request request(List<String> words, boolean intoFolder) {
        String word =
                words.isEmpty() && namespace.changed()
                        ? "namespaces/" + namespace.get()
                        : String.join("/", words);
        if (word.isEmpty() && !since.changed()) {
            throw new UserException("the name of the object is empty");
        }
        return new Request(
                word,
                namespace.get(),
                revision.get(),
                since.get(),
                secrets.get(),
                owned.get(),
                uncertain.get(),
                intoFolder);
    }

    private static void requireComplete(Export export, Invocation invocation) {
        if (invocation.out().checkError()) {
            throw new UserException("the export is incomplete: standard output can't be written");
        }
        List<String> failures = export.failures();
        if (!failures.isEmpty()) {
            throw new UserException(
                    (export.isEmpty() ? "" : "the export is incomplete: ")
                            + failures.getFirst()
                            + (failures.size() > 1
                                    ? " (%d objects are missing or incomplete)"
                                            .formatted(failures.size())
                                    : ""));
        }
    }

    private String whereToLook(Registry registry) {
        List<String> command = new ArrayList<>(List.of("jarnetes", "registry", "ls"));
        if (snapshot.changed()) {
            command.addAll(List.of("--snapshot", snapshot.get()));
        }
        if (registry.store() instanceof SalvagedStore) {
            command.add("--salvage");
        }
        return "`%s` shows what there is".formatted(ShellSyntax.current().line(command));
    }

    private static Path newFolder() {
        Path dir = Path.of("jarnetes-export");
        for (int number = 2; Files.exists(dir); number++) {
            dir = Path.of("jarnetes-export-" + number);
        }
        return dir;
    }

    private List<String> write(Export export, Path dir) {
        ShellSyntax syntax = ShellSyntax.current();
        boolean batch = Platform.current().scriptShell() == UserShell.CMD;
        try {
            return new ExportFolder(export, dir, output.get().equals("json"), batch)
                    .write(words ->
                            words.size() == 1
                                    ? syntax.run(Path.of(words.getFirst()))
                                    : syntax.line(words));
        } catch (IOException e) {
            throw new UserException(
                    "the export can't be written to %s (%s); name another folder with --output-dir"
                            .formatted(dir, Sentence.of(e)),
                    e);
        }
    }
}
