package io.jarnetes.apiserver.server.endpoints.encoding;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.endpoints.encoding.Accepted.Form;
import io.jarnetes.apiserver.server.endpoints.encoding.TablePrinter.IncludeObject;
import io.jarnetes.apiserver.server.printers.RowText;
import io.jarnetes.apiserver.server.storage.LazyItems;
import io.jarnetes.apiserver.server.storage.ListForms;
import io.jarnetes.apiserver.server.storage.Listing;
import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.kubemodel.GoJson;
import io.jarnetes.kubemodel.Trees;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Encodes the bodies of one response in the version, media type and form that the client asked for.
 */
public final class Encoder {

    private static final byte[] ITEMS = ascii("\"items\":[");
    private static final byte[] NEXT = ascii(",");
    private static final byte[] ROWS_END = ascii("]}\n");
    private static final byte[] PARTIAL =
            ascii(
                    "{\"kind\":\"PartialObjectMetadata\",\"apiVersion\":\"meta.k8s.io/v1\",\"metadata\":");
    private static final byte[] OBJECT_END = ascii("}");
    private static final byte[] NO_OBJECT = ascii("null}");
    private static final int RANGE_BYTES = 48;

    private final TreeCodec codec;
    private final TablePrinter tables;
    private final ResourceDefinition definition;
    private final Versions versions;
    private final Accepted accepted;
    private final IncludeObject include;
    private final ListForms forms;

    /**
     * @param includeObject from the query, for Tables
     * @param forms the cache that all requests share
     */
    public Encoder(
            TreeCodec codec,
            TablePrinter tables,
            ResourceDefinition definition,
            Versions versions,
            Accepted accepted,
            String includeObject,
            ListForms forms) {
        this.forms = forms;
        this.codec = codec;
        this.tables = tables;
        this.definition = definition;
        this.versions = versions;
        this.accepted = accepted;
        this.include = accepted.form() == Form.TABLE ? include(includeObject) : IncludeObject.NONE;
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static IncludeObject include(String text) {
        return switch (text) {
            case "", "Metadata" -> IncludeObject.METADATA;
            case "Object" -> IncludeObject.OBJECT;
            case "None" -> IncludeObject.NONE;
            default ->
                    throw ApiException.badRequest(
                            "Unable to convert to Table as requested: includeObject: Invalid"
                                    + " value: \""
                                    + text
                                    + "\": must be 'Metadata', 'Object', 'None', or empty");
        };
    }

    public String contentType() {
        return accepted.mediaType().contentType();
    }

    /** The name of the version, as a key for encodings that are kept with an object. */
    String versionName() {
        return definition.groupVersion().toString();
    }

    public Accepted accepted() {
        return accepted;
    }

    /** Encodes an object that a store returned; a Status stays one, whatever was asked for. */
    public Body object(ObjectNode hub) {
        if (hub.path("kind").asString("").equals("Status")) {
            return look(tree(hub));
        }
        return switch (accepted.form()) {
            case OBJECT -> look(tree(versions.toAsked(hub)));
            case TABLE -> look(plain(table(List.of(hub), Meta.resourceVersion(hub))));
            case PARTIAL, PARTIAL_LIST ->
                    look(plain(partial(codec.canonical(versions.toAsked(hub)).get("metadata"))));
        };
    }

    public Body object(StoredObject stored) {
        return accepted.form() == Form.OBJECT
                ? look(versions.encode(stored, accepted.mediaType()))
                : object(stored.tree());
    }

    /** About how much memory {@link #list} takes until its result is sent. */
    public long memoryFor(Listing listing) {
        if (streams(listing)) {
            return StreamedList.MEMORY_BYTES;
        }
        return ListMemory.estimate(
                listing.items(), parsesAll() ? accepted.form() : Form.OBJECT, accepted.mediaType());
    }

    /** Whether a list in memory needs the trees of all its items at once. */
    private boolean parsesAll() {
        return switch (accepted.form()) {
            case OBJECT -> false;
            case TABLE -> keptRows() == null;
            case PARTIAL, PARTIAL_LIST -> accepted.mediaType() != MediaType.JSON;
        };
    }

    /** Whether the items are too many to have all their encodings in memory at once. */
    private boolean streams(Listing listing) {
        List<StoredObject> items = listing.items();
        boolean lazy = items instanceof LazyItems;
        return switch (accepted.mediaType()) {
            case JSON -> lazy || (parsesAll() && ListMemory.tooLargeToParse(items));
            case YAML -> lazy && !parsesAll();
            case PROTOBUF -> lazy || ListMemory.tooLargeToCopy(items);
        };
    }

    public Body list(Listing listing) {
        if (accepted.mediaType() == MediaType.JSON && streams(listing)) {
            return look(new StreamedList(listing, part -> inMemory(part).whole()));
        }
        if (accepted.form() == Form.OBJECT && accepted.mediaType() != MediaType.JSON) {
            return accepted.mediaType() == MediaType.YAML
                    ? yamlList(listing)
                    : protobufList(listing);
        }
        return look(inMemory(listing));
    }

    private Pieces inMemory(Listing listing) {
        return switch (accepted.form()) {
            case OBJECT -> jsonList(listing);
            case TABLE -> tableList(listing);
            case PARTIAL, PARTIAL_LIST ->
                    accepted.mediaType() == MediaType.JSON
                            ? jsonPartialList(listing)
                            : Pieces.of(plain(partialList(listing)));
        };
    }

    /** Encodes an object of a watch event, without its frame. */
    byte[] watched(StoredObject stored, boolean firstTable) {
        return switch (accepted.form()) {
            case OBJECT -> versions.encode(stored, accepted.mediaType());
            case TABLE -> plain(watchedTable(stored.tree(), firstTable));
            case PARTIAL, PARTIAL_LIST ->
                    accepted.mediaType() == MediaType.JSON
                            ? addPartial(stored, stored.metadataRange(), new Pieces()).whole()
                            : plain(partial(stored.metadata()));
        };
    }

    /** An object of this resource that has only a resourceVersion and annotations. */
    public byte[] bookmark(long revision, boolean initialEventsEnd, boolean firstTable) {
        ObjectNode object = Trees.object();
        object.put("kind", definition.kind());
        object.put("apiVersion", definition.groupVersion().toString());
        ObjectNode metadata = object.putObject("metadata");
        metadata.put("resourceVersion", Long.toString(revision));
        if (initialEventsEnd) {
            metadata.putObject("annotations").put("k8s.io/initial-events-end", "true");
        }
        zeroValues(object);
        return switch (accepted.form()) {
            case OBJECT -> codec.encode(object, accepted.mediaType());
            case TABLE -> plain(watchedTable(codec.canonical(object), firstTable));
            case PARTIAL, PARTIAL_LIST -> plain(partial(object.get("metadata")));
        };
    }

    /** Fields that upstream's conversion to apps/v1 fills in for an empty workload. */
    private void zeroValues(ObjectNode object) {
        if (!definition.group().equals("apps")) {
            return;
        }
        switch (definition.kind()) {
            case "Deployment", "ReplicaSet", "StatefulSet" ->
                    object.putObject("spec").put("replicas", 0);
            case "DaemonSet" -> {
                ObjectNode annotations = Trees.object();
                annotations.put("deprecated.daemonset.template.generation", "0");
                ObjectNode metadata = Meta.of(object);
                annotations.setAll(
                        metadata.path("annotations") instanceof ObjectNode own
                                ? own
                                : Trees.object());
                metadata.set("annotations", annotations);
            }
            default -> {}
        }
    }

    private ObjectNode watchedTable(ObjectNode object, boolean first) {
        ObjectNode table = table(List.of(object), Meta.resourceVersion(object));
        if (!first) {
            table.putNull("columnDefinitions");
        }
        return table;
    }

    public byte[] status(ObjectNode status) {
        return codec.encode(status, accepted.mediaType());
    }

    private byte[] tree(ObjectNode object) {
        return codec.encode(object, accepted.mediaType());
    }

    /**
     * Encodes objects of meta.k8s.io, which are in order already and have no type in the schema.
     */
    private byte[] plain(ObjectNode object) {
        return accepted.mediaType() == MediaType.JSON
                ? GoJson.line(object)
                : codec.encode(object, accepted.mediaType());
    }

    /**
     * Indents JSON if the client wants that; otherwise it ends with a line feed, as Go's encoder
     * writes it.
     */
    private Body look(byte[] body) {
        boolean ends = body.length > 0 && body[body.length - 1] == '\n';
        if (ends || accepted.pretty() || accepted.mediaType() != MediaType.JSON) {
            return look(Pieces.of(body));
        }
        byte[] line = Arrays.copyOf(body, body.length + 1);
        line[body.length] = '\n';
        return Pieces.of(line);
    }

    /** Indents a list if the client asked for that; a list already ends with a line feed. */
    private Body look(Body body) {
        return accepted.pretty() ? body.indented() : body;
    }

    private Pieces jsonList(Listing listing) {
        ObjectNode list =
                head(definition.listKind(), definition.groupVersion().toString(), listing);
        list.putArray("items");
        // Go writes a custom list as a map: all keys are present, and sorted.
        return withItems(definition.custom() ? sorted(list) : list, listing, versions::item);
    }

    private static Pieces jsonPartialList(Listing listing) {
        ObjectNode list = partialHead(listing);
        list.putArray("items");
        return withItems(list, listing, (item, out) -> addPartial(item, item.metadataRange(), out));
    }

    private static Pieces addPartial(StoredObject object, StoredObject.Range metadata, Pieces out) {
        out.add(PARTIAL);
        out.add(object.json(), metadata.from(), metadata.end());
        out.add(OBJECT_END);
        return out;
    }

    private static Pieces withItems(
            ObjectNode list, Listing listing, BiConsumer<StoredObject, Pieces> add) {
        byte[] frame = GoJson.line(list);
        int middle = indexOf(frame, ITEMS) + ITEMS.length;
        Pieces out = new Pieces();
        out.add(frame, 0, middle);
        boolean first = true;
        for (StoredObject item : listing.items()) {
            if (!first) {
                out.add(NEXT);
            }
            first = false;
            add.accept(item, out);
        }
        out.add(frame, middle, frame.length);
        return out;
    }

    private static int indexOf(byte[] text, byte[] part) {
        int at = 0;
        while (!Arrays.equals(text, at, at + part.length, part, 0, part.length)) {
            at++;
        }
        return at;
    }

    private static ObjectNode sorted(ObjectNode list) {
        ObjectNode head = Meta.of(list);
        ObjectNode metadata = Trees.object();
        metadata.put("continue", head.path("continue").asString(""));
        for (String field : List.of("remainingItemCount", "resourceVersion")) {
            Meta.copyField(head, metadata, field);
        }
        ObjectNode sorted = Trees.object();
        for (String field : List.of("apiVersion", "items", "kind")) {
            Meta.copyField(list, sorted, field);
        }
        sorted.set("metadata", metadata);
        return sorted;
    }

    private Body protobufList(Listing listing) {
        ObjectNode list =
                head(definition.listKind(), definition.groupVersion().toString(), listing);
        if (streams(listing)) {
            List<StoredObject> items = listing.items();
            // The size comes first, so each item is encoded twice.
            long size = items.stream().mapToLong(each -> versions.protobufItem(each).length).sum();
            return out -> {
                out.accept(codec.protobufListHead(list, size));
                items.forEach(each -> out.accept(versions.protobufItem(each)));
                out.accept(codec.protobufListEnd());
            };
        }
        ListForms.Kind<byte[]> item =
                new ListForms.Kind<>(
                        "item:" + versionName(), versions::protobufItem, each -> each.length);
        Pieces items = new Pieces();
        listing.items().forEach(each -> items.add(forms.of(each, item)));
        Pieces out = Pieces.of(codec.protobufListHead(list, items.size()));
        out.addAll(items);
        out.add(codec.protobufListEnd());
        return out;
    }

    private Body yamlList(Listing listing) {
        ObjectNode list =
                head(definition.listKind(), definition.groupVersion().toString(), listing);
        return new YamlList(codec, versions, list, listing.items(), definition.custom());
    }

    private ObjectNode partialList(Listing listing) {
        ObjectNode list = partialHead(listing);
        ArrayNode items = list.putArray("items");
        listing.items().forEach(each -> items.add(partial(each.metadata())));
        return list;
    }

    private TablePrinter.@Nullable Rows keptRows() {
        return versions.same() && accepted.mediaType() == MediaType.JSON
                ? tables.rows(definition)
                : null;
    }

    private Pieces tableList(Listing listing) {
        TablePrinter.Rows rows = keptRows();
        List<ObjectNode> objects =
                rows == null
                        ? listing.items().stream().map(StoredObject::tree).toList()
                        : List.of();
        ObjectNode table = printed(objects);
        tables.finishList(definition, objects, table);
        table.set("metadata", head("", "", listing).get("metadata"));
        return rows == null ? Pieces.of(plain(table)) : withRows(GoJson.line(table), listing, rows);
    }

    /**
     * @param metadata its range in the object's JSON
     */
    private record KeptRow(RowText text, StoredObject.Range metadata) {
        long bytes() {
            return text.bytes() + RANGE_BYTES;
        }
    }

    /**
     * @param table has an empty list of rows at its end
     */
    private Pieces withRows(byte[] table, Listing listing, TablePrinter.Rows rows) {
        ListForms.Kind<KeptRow> kind =
                new ListForms.Kind<>(
                        "row",
                        each -> new KeptRow(rows.print(each.tree()), each.metadataRange()),
                        KeptRow::bytes);
        Instant now = rows.now();
        Pieces out = new Pieces();
        out.add(table, 0, table.length - ROWS_END.length);
        boolean first = true;
        for (StoredObject each : listing.items()) {
            if (!first) {
                out.add(NEXT);
            }
            first = false;
            KeptRow row = forms.of(each, kind);
            row.text.write(now, out::add);
            switch (include) {
                case NONE -> out.add(NO_OBJECT);
                case METADATA -> addPartial(each, row.metadata, out).add(OBJECT_END);
                case OBJECT -> {
                    out.add(each.json());
                    out.add(OBJECT_END);
                }
            }
        }
        out.add(ROWS_END);
        return out;
    }

    /** The cells come from the store's version, because an older one may lack their fields. */
    private ObjectNode printed(List<ObjectNode> hubs) {
        ObjectNode table = tables.table(definition, hubs, include);
        if (include == IncludeObject.OBJECT && !versions.same()) {
            for (ObjectNode row : Trees.objects(table, "rows")) {
                if (row.get("object") instanceof ObjectNode object) {
                    row.set("object", codec.canonical(versions.toAsked(object)));
                }
            }
        }
        return table;
    }

    private ObjectNode table(List<ObjectNode> objects, String resourceVersion) {
        ObjectNode table = printed(objects);
        ObjectNode metadata = table.putObject("metadata");
        Trees.putUnlessEmpty(metadata, "resourceVersion", resourceVersion);
        return table;
    }

    private static ObjectNode head(String kind, String apiVersion, Listing listing) {
        ObjectNode list = Trees.object();
        list.put("kind", kind);
        list.put("apiVersion", apiVersion);
        ObjectNode metadata = list.putObject("metadata");
        Trees.putUnlessEmpty(metadata, "resourceVersion", listing.resourceVersion());
        Trees.putUnlessEmpty(metadata, "continue", listing.continueToken());
        Long remaining = listing.remainingItemCount();
        if (remaining != null) {
            metadata.put("remainingItemCount", remaining);
        }
        return list;
    }

    private static ObjectNode partialHead(Listing listing) {
        return head("PartialObjectMetadataList", "meta.k8s.io/v1", listing);
    }

    private static ObjectNode partial(@Nullable JsonNode metadata) {
        ObjectNode partial = Trees.object();
        partial.put("kind", "PartialObjectMetadata");
        partial.put("apiVersion", "meta.k8s.io/v1");
        if (metadata != null) {
            partial.set("metadata", metadata);
        }
        return partial;
    }
}
