package io.jarnetes.backup.export;

import io.jarnetes.backup.export.Export.Document;
import io.jarnetes.backup.registry.Printable;
import io.jarnetes.backup.registry.RegistryOutput;
import io.jarnetes.backup.salvage.ReportText;
import io.jarnetes.backup.salvage.SalvagedStore;
import io.jarnetes.backup.values.KeyText;
import io.jarnetes.os.Platform;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the steps of a recovery as numbered files that only their owner can read. Every step can
 * be repeated. No patch ends in .yaml or .json, because applying one would empty its object.
 */
public final class ExportFolder {
    private final Export export;
    private final Path dir;
    private final String format;
    private final boolean batch;
    private final Script prepare;
    private final Script create;
    private final Script status;
    private final Script owners;
    private final List<List<String>> commands = new ArrayList<>();
    private final Parts parts;
    private final Precautions precautions;
    private int steps;

    /**
     * @param batch whether scripts are for cmd, and not for sh
     */
    public ExportFolder(Export export, Path dir, boolean json, boolean batch) {
        this.export = export;
        this.dir = dir;
        this.format = json ? "json" : "yaml";
        this.batch = batch;
        parts = new Parts(dir);
        precautions = new Precautions(export, parts, batch);
        prepare = new Script(batch);
        create = new Script(batch);
        status = new Script(batch);
        owners = new Script(batch);
    }

    /**
     * @param quoting makes a command for the user's shell; a batch file is a command of one word
     * @return the commands to run
     */
    public List<String> write(Function<List<String>, String> quoting) throws IOException {
        Platform.current().createPrivateDirectories(dir.resolve(Script.PARTS));
        List<Item> items = export.items();
        List<Item> crds = items.stream().filter(item -> item.is(Item.CRDS)).toList();
        takePrecautions(items);
        prepare();
        run("prepare", prepare);
        apply("crds", crds);
        awaitCrds(items);
        apply("objects", items.stream().filter(item -> !item.is(Item.CRDS)).toList());
        run("create", create);
        run("status", status);
        run("owners", owners);
        if (export.hasSecrets()) {
            export.notes().add("the folder has Secrets in plain text; delete it afterwards");
        }
        List<String> lines = commands.stream().map(quoting).map(Printable::line).toList();
        writeNotes(lines);
        return lines;
    }

    /** These steps have the number 0, because the manual shows the numbers of the others. */
    private void takePrecautions(List<Item> items) throws IOException {
        Path file = dir.resolve("0-save" + extension());
        Script save = precautions.retain(file);
        Script copy = precautions.copy(items);
        save.addAll(copy);
        run(newFile(file), save);
        Script wait = precautions.await();
        if (!wait.isEmpty()) {
            // A controller may have created an object again in the meantime.
            wait.addAll(copy);
            run(newFile(dir.resolve("0-wait" + extension())), wait);
        }
    }

    /** Whoever gets the folder hasn't seen the terminal. */
    private void writeNotes(List<String> commandLines) throws IOException {
        List<String> lines = new ArrayList<>();
        if (export.lookup().registry().store() instanceof SalvagedStore store) {
            lines.addAll(ReportText.of(store));
        }
        lines.addAll(export.notes().lines(Integer.MAX_VALUE));
        lines.replaceAll(Printable::line);
        lines.add("run these commands, in this order:");
        lines.addAll(commandLines);
        Files.write(newFile(dir.resolve("notes.txt")), lines);
    }

    /** A backup can't tell what the cluster still has, so the script looks. */
    private void prepare() throws IOException {
        for (Item item : export.needed()) {
            Document document = export.neededDocument(item);
            if (document == null) {
                continue;
            }
            createIfMissing(prepare, document);
            if (item.is(Item.VOLUMES)) {
                prepare.add(precautions.free(prepare, document.manifest()));
            }
        }
    }

    private void createIfMissing(Script script, Document document) throws IOException {
        ObjectNode patch = Patches.managers(document);
        JsonNode applied =
                document.manifest().at("/metadata/annotations").path(Manifest.LAST_APPLIED);
        if (applied.isString()) {
            // kubectl create would replace this annotation.
            patch.withObjectProperty("metadata")
                    .putObject("annotations")
                    .set(Manifest.LAST_APPLIED, applied);
            Manifest.remove(document.manifest().at("/metadata/annotations"), Manifest.LAST_APPLIED);
        }
        String file = parts.add("patch", Patches.json(patch));
        script.add(
                script.createIfMissing(
                        parts.add("object", Patches.json(document.manifest())),
                        applied.isString() ? script.patchTwice(file) : script.patch(file)));
    }

    private void awaitCrds(List<Item> items) {
        List<String> crds =
                items.stream()
                        .filter(Item::isCustom)
                        .map(item -> "crd/" + KeyText.of(item.place().type()))
                        .distinct()
                        .toList();
        if (!crds.isEmpty()) {
            commands.add(
                    Stream.concat(
                                    Stream.of("kubectl", "wait", "--for=condition=Established"),
                                    crds.stream())
                            .toList());
        }
    }

    /** This precedes the apply, because an added field may be invalid beside an old one. */
    private void undo(List<Item> items) throws IOException {
        Script undo = new Script(batch);
        List<ObjectNode> changed = new ArrayList<>();
        for (Item item : items) {
            if (export.lookup().exists(item.key()) && !export.fate().isDoomed(item.key())) {
                Document document = export.document(item);
                String name = parts.names(List.of(document.manifest()));
                String result = parts.add("patch", "");
                undo.addIfExists(
                        name,
                        undo.render(name, parts.add("template", Undo.template(document)), result),
                        undo.jsonPatch(name, result));
                changed.add(Patches.empty(document.manifest()));
                export.notes()
                        .name(
                                "if these still exist, they lose their later changes; the step undo first copies them to parts/*.before",
                                item);
            }
        }
        if (!changed.isEmpty()) {
            // This step removes fields for good, so it doesn't rely on the step save.
            undo.saveFirst(parts.names(changed), parts.add("before", ""));
        }
        run("undo", undo);
    }

    private void apply(String name, List<Item> items) throws IOException {
        undo(items);
        Path file = step(name + "." + format);
        try (PrintStream out =
                new PrintStream(
                        new BufferedOutputStream(Files.newOutputStream(file)),
                        false,
                        StandardCharsets.UTF_8)) {
            RegistryOutput output = new RegistryOutput(out, format, 0, false);
            for (Item item : items) {
                Document document = export.document(item);
                if (Manifest.needsCreate(document.manifest())
                        || PodManifest.hasLabelKeys(document.manifest())) {
                    createIfMissing(create, document);
                } else {
                    output.manifest(document.manifest());
                }
                restoreStatus(document);
                precautions.bind(owners, document);
                restoreOwners(document);
                status.endJob();
                owners.endJob();
            }
            if (out.checkError()) {
                throw new IOException(file + " is incomplete; the disk may be full");
            }
        }
        if (Files.size(file) == 0) {
            Files.delete(file);
            steps--;
        } else {
            commands.add(
                    Stream.concat(
                                    Stream.of(Export.APPLY.split(" ")),
                                    Stream.of("-f", file.toString()))
                            .toList());
        }
    }

    private void restoreStatus(Document document) throws IOException {
        if (document.lateStatus() == null) {
            return;
        }
        ObjectNode patch = Patches.empty(document.manifest()).set("status", document.lateStatus());
        status.add(status.patch(parts.add("patch", Patches.json(patch))) + " --subresource=status");
        if (document.item().isCustom()) {
            export.notes()
                    .name(
                            "these get their status in a later step; stop their operator until then, or they may run again",
                            document.item());
        }
    }

    private void restoreOwners(Document document) throws IOException {
        owners.add(owners.patch(parts.add("patch", Patches.json(Patches.managers(document)))));
        List<JsonNode> references = new ArrayList<>();
        List<ObjectNode> found = new ArrayList<>();
        for (JsonNode reference : export.ownerReferences(document)) {
            ObjectNode owner = export.owner(document.item(), reference);
            if (owner == null) {
                export.notes()
                        .name("these lose an owner that isn't in the export", document.item());
            } else {
                references.add(reference);
                found.add(owner);
            }
        }
        if (!found.isEmpty()) {
            String result = parts.add("patch", "");
            owners.add(
                    owners.render(
                            parts.names(found),
                            parts.add("template", Patches.owners(document, references)),
                            result),
                    owners.patchTwice(result));
        }
    }

    private void run(String name, Script script) throws IOException {
        if (!script.isEmpty()) {
            run(step(name + extension()), script);
        }
    }

    private void run(Path file, Script script) throws IOException {
        Files.writeString(file, script.text());
        commands.add(batch ? List.of(file.toString()) : List.of("sh", file.toString()));
    }

    private String extension() {
        return batch ? ".cmd" : ".sh";
    }

    private Path step(String name) throws IOException {
        steps++;
        return newFile(dir.resolve(steps + "-" + name));
    }

    private static Path newFile(Path file) throws IOException {
        Platform.current().createPrivate(file);
        return file;
    }
}
