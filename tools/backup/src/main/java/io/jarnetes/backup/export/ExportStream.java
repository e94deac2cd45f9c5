package io.jarnetes.backup.export;

import io.jarnetes.backup.export.Export.Document;
import io.jarnetes.backup.values.Ref;
import io.jarnetes.kubemodel.GoJson;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Prints an export for one call of kubectl, and notes what such a call can't restore. */
public final class ExportStream {
    /**
     * A controller creates the default ServiceAccount just after the namespace, and kubectl fails
     * if that falls between its own look and its create. After this many objects it rarely does.
     */
    private static final int HEAD_START_OBJECTS = 8;

    /** Plain {@code kubectl apply} copies an object into an annotation, which has this limit. */
    private static final int ANNOTATION_LIMIT_BYTES = 256 << 10;

    /** Without the test, a second run would take the PV away from the restored PVC. */
    private static final String FREE =
            "[{op: test, path: /status/phase, value: Released}, {op: remove, path: /spec/claimRef/uid}]";

    private final Export export;
    private final Notes notes;
    private final Consumer<ObjectNode> output;
    private @Nullable ObjectNode namespace;
    private int sinceNamespace;

    public ExportStream(Export export, Consumer<ObjectNode> output) {
        this.export = export;
        this.notes = export.notes();
        this.output = output;
    }

    /**
     * @param quoting makes a command for the user's shell
     */
    public void print(Function<List<String>, String> quoting) {
        export.rescue()
                .patches()
                .forEach((item, patch) -> {
                    String retain =
                            "spec: {%s: Retain}"
                                    .formatted(
                                            patch.path("spec").propertyNames().iterator().next());
                    notes.urge(
                            "a deletion is about to erase data; first run `%s`"
                                    .formatted(quoting.apply(patch(item.name(), "merge", retain))));
                });
        export.needed().forEach(this::needed);
        export.items().forEach(item -> print(export.document(item)));
        for (Item volume : export.retained().values()) {
            if (export.lookup().exists(volume.key()) && !export.fate().isDoomed(volume.key())) {
                List<String> free = patch("pv/" + volume.place().name(), "json", FREE);
                notes.add(
                        "a PVC asks for its retained PV; once that is Released, free it with `%s`"
                                .formatted(quoting.apply(free)));
            }
        }
    }

    private static List<String> patch(String object, String type, String patch) {
        return List.of("kubectl", "patch", object, "--type=" + type, "-p", patch);
    }

    private void needed(Item item) {
        Lookup lookup = export.lookup();
        boolean gone = !lookup.exists(item.key()) || export.fate().isDoomed(item.key());
        boolean alone = export.isOneObject() && !lookup.isSalvaged();
        if (gone && (item.is(Item.VOLUMES) || (item.is(Item.NAMESPACES) && !alone))) {
            Document document = export.neededDocument(item);
            if (document != null) {
                // A damaged source may have no trace of an object that was never deleted.
                notes.name(
                        lookup.pair(item) == null
                                ? "included, because they are needed"
                                : "included, because they are needed and were deleted too",
                        item);
                print(document);
            }
        } else if (lookup.pair(item) == null) {
            notes.name("needed, but not in the export", item);
        } else if (gone) {
            notes.name("needed, and deleted too; --output-dir brings them back", item);
        } else if (!item.is(Item.NAMESPACES)) {
            notes.name("needed; if they are gone too, --output-dir brings them back", item);
        }
    }

    private void print(Document document) {
        Item item = document.item();
        if (item.is(Item.NAMESPACES)) {
            namespace = document.manifest();
            sinceNamespace = 0;
        } else if (item.isDefaultAccount()
                && namespace != null
                && sinceNamespace < HEAD_START_OBJECTS) {
            // To compare an object that exists, kubectl first loads the API's schema.
            output.accept(namespace);
            notes.add("the Namespace is repeated, so that kubectl doesn't race its controller");
        }
        sinceNamespace++;
        describe(item, document);
        if (hasChanged(document)) {
            notes.name(
                    "these have changed since; without --output-dir, they are overwritten without a copy, but keep what was added",
                    item);
        }
        output.accept(document.manifest());
    }

    private boolean hasChanged(Document document) {
        Item newest = document.item().at(export.lookup().registry().newest());
        ObjectNode now = newest.equals(document.item()) ? null : export.lookup().object(newest);
        return now != null && !Manifest.of(now).equals(Manifest.of(document.stored()));
    }

    private void describe(Item item, Document document) {
        JsonNode metadata = document.stored().path("metadata");
        if (metadata.path("annotations").has(Manifest.LAST_APPLIED)) {
            notes.add(
                    "apply this with `%s -f -`; after any other command, your own next `kubectl apply` resets the fields that your manifest lacks, such as replicas"
                            .formatted(Export.APPLY));
        }
        for (JsonNode entry : metadata.path("managedFields")) {
            if (Ref.text(entry, "/operation").equals("Apply") && !entry.has("subresource")) {
                notes.count(
                        "without --output-dir, these field managers will need --force-conflicts, and can't remove fields",
                        Ref.text(entry, "/manager"));
            }
        }
        if (!metadata.path("ownerReferences").isEmpty()) {
            notes.name("without --output-dir, these lose their owners", item);
        }
        if (item.isCustom() && document.lateStatus() != null) {
            notes.name("without --output-dir, these lose their status, and may run again", item);
        }
        if (Manifest.needsCreate(document.manifest())) {
            notes.name(
                    "server-side apply can't take a control character, or a variable or port that is listed twice, so these need --output-dir",
                    item);
        }
        if (GoJson.compact(document.manifest()).length > ANNOTATION_LIMIT_BYTES - 1024) {
            notes.name("too large for `kubectl apply` without --server-side", item);
        }
    }
}
