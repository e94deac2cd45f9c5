package io.jarnetes.apiserver.server.customresources;

import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.server.customresources.schema.EmbeddedObjects;
import io.jarnetes.apiserver.server.customresources.schema.Pruning;
import io.jarnetes.apiserver.server.customresources.schema.StructuralSchema;
import io.jarnetes.apiserver.server.registry.generic.ScaleStore;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One version of a custom resource.
 *
 * @param prunes false with {@code spec.preserveUnknownFields}, which only old definitions have
 * @param status whether it has a status subresource
 * @param scale null without a scale subresource
 * @param selectable the fields by which lists can be restricted, such as {@code spec.color}
 * @param deprecation the warning for clients; empty for none
 */
record CustomVersion(
        String name,
        boolean served,
        boolean stored,
        DeclaredSchema declared,
        boolean prunes,
        boolean status,
        @Nullable Scale scale,
        List<PrinterColumn> columns,
        List<String> selectable,
        String deprecation) {

    /** Where the scale subresource finds its values, such as {@code .spec.replicas}. */
    record Scale(String specReplicas, String statusReplicas, String selector) {

        ScaleStore.Replicas replicas() {
            return new ScaleStore.Replicas(
                    CustomStores.names(specReplicas), CustomStores.names(statusReplicas));
        }

        String selectorOf(ObjectNode object) {
            return Trees.text(object, CustomStores.names(selector).toArray(String[]::new));
        }
    }

    /** A column of {@code kubectl get}. */
    record PrinterColumn(
            String name,
            String type,
            String format,
            String description,
            int priority,
            String path) {}

    private static final List<PrinterColumn> AGE =
            List.of(new PrinterColumn("Age", "date", "", "", 0, ".metadata.creationTimestamp"));

    /**
     * Reads a CustomResourceDefinitionVersion of a definition that went through {@link
     * DeclaredSchema#fold}.
     *
     * @param deprecation the warning for clients if the definition only says that the version is
     *     deprecated
     */
    static CustomVersion read(JsonNode version, boolean prunes, String deprecation) {
        JsonNode subresources = version.path("subresources");
        JsonNode scale = subresources.path("scale");
        List<PrinterColumn> columns = new ArrayList<>();
        for (JsonNode column : version.path("additionalPrinterColumns")) {
            columns.add(column(column));
        }
        List<String> selectable = new ArrayList<>();
        for (JsonNode field : version.path("selectableFields")) {
            selectable.add(text(field, "jsonPath").replaceFirst("^\\.", ""));
        }
        return new CustomVersion(
                text(version, "name"),
                version.path("served").asBoolean(false),
                version.path("storage").asBoolean(false),
                DeclaredSchema.of(version),
                prunes,
                subresources.has("status"),
                scale.isObject()
                        ? new Scale(
                                text(scale, "specReplicasPath"),
                                text(scale, "statusReplicasPath"),
                                text(scale, "labelSelectorPath"))
                        : null,
                columns.isEmpty() ? AGE : List.copyOf(columns),
                List.copyOf(selectable),
                deprecation(version, deprecation));
    }

    StructuralSchema schema() {
        return declared.structure();
    }

    /**
     * Removes from an object what this version can't hold.
     *
     * @return a warning for each unknown field, and the errors of malformed embedded objects
     */
    FieldErrors prune(ObjectNode object, EmbeddedObjects embedded) {
        FieldErrors found = new FieldErrors();
        if (prunes) {
            Pruning.prune(object, schema())
                    .forEach(path -> found.warn("unknown field \"" + path + '"'));
        }
        embedded.normalize(object, schema(), "", found);
        return found;
    }

    /** The same for an object from etcd, where there is no client to tell. */
    void pruneStored(ObjectNode object, EmbeddedObjects embedded) {
        if (prunes) {
            Pruning.pruneStored(object, schema());
        }
        embedded.normalize(object, schema(), "", new FieldErrors());
    }

    private static PrinterColumn column(JsonNode column) {
        String path = text(column, "jsonPath");
        String description = text(column, "description");
        return new PrinterColumn(
                text(column, "name"),
                text(column, "type"),
                text(column, "format"),
                description.isEmpty()
                        ? "Custom resource definition column (in JSONPath format): " + path
                        : description,
                column.path("priority").asInt(0),
                path);
    }

    private static String deprecation(JsonNode version, String usual) {
        if (!version.path("deprecated").asBoolean(false)) {
            return "";
        }
        String own = text(version, "deprecationWarning");
        return own.isEmpty() ? usual : own;
    }

    private static String text(JsonNode node, String field) {
        return node.path(field).asString("");
    }
}
