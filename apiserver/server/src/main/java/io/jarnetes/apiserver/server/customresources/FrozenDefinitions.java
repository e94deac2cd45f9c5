package io.jarnetes.apiserver.server.customresources;

import io.jarnetes.apiserver.schema.ApiGroup;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.customresources.schema.EmbeddedObjects;
import io.jarnetes.apiserver.server.endpoints.encoding.TablePrinter;
import io.jarnetes.apiserver.server.openapi.OpenApiDocuments;
import io.jarnetes.apiserver.server.openapi.OpenApiV2;
import io.jarnetes.apiserver.server.openapi.OpenApiV3;
import io.jarnetes.apiserver.server.printers.Tables;
import io.jarnetes.apiserver.server.registry.generic.ScaleStore;
import io.jarnetes.apiserver.server.registry.selectors.FieldLabels;
import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.apiserver.server.storage.codec.VersionConverter;
import io.jarnetes.kubemodel.Trees;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The custom resources of CRDs that never change, and whose conversion webhooks are never called. A
 * resource with such a webhook is served only in the versions in which it is stored, and each
 * object keeps its own.
 */
public final class FrozenDefinitions implements OpenApiDocuments {
    private final EmbeddedObjects embedded;
    private final CustomOpenApi openApi;
    private final ServedKinds served;

    /**
     * @param refused receives the CRDs that can't be served
     */
    public FrozenDefinitions(
            ResourceTable builtIn,
            Schema schema,
            TreeCodec codec,
            List<StoredObject> stored,
            BiConsumer<StoredObject, RuntimeException> refused) {
        embedded = new EmbeddedObjects(codec);
        openApi = new CustomOpenApi(schema, builtIn);
        List<CustomDefinition> all = new ArrayList<>();
        for (StoredObject each : stored) {
            try {
                CustomDefinition definition =
                        CustomDefinition.read(narrowed(DeclaredSchema.read(each)));
                if (!definition.resources().isEmpty()) {
                    all.add(definition);
                }
            } catch (RuntimeException e) {
                refused.accept(each, e);
            }
        }
        List<ApiGroup> preferred =
                all.stream()
                        .filter(each ->
                                hasWebhook(each.conversion()) && each.resources().size() > 1)
                        .map(CustomDefinition::storedVersionFirst)
                        .toList();
        served =
                ServedKinds.of(
                        preferred.isEmpty() ? builtIn : builtIn.plus(preferred, List.of()),
                        all,
                        Map.of());
    }

    private static boolean hasWebhook(JsonNode conversion) {
        return conversion.path("strategy").asString("").equals("Webhook");
    }

    private static ObjectNode narrowed(ObjectNode definition) {
        if (hasWebhook(definition.path("spec").path("conversion"))) {
            List<String> inEtcd = Trees.texts(definition, "status", "storedVersions");
            for (ObjectNode version : Trees.objects(definition, "spec", "versions")) {
                version.put(
                        "served",
                        Trees.flag(version, "storage")
                                || inEtcd.contains(Trees.text(version, "name")));
            }
        }
        return definition;
    }

    /** The built-in resources and the custom ones. */
    public ResourceTable table() {
        return served.table();
    }

    public FieldLabels fieldLabels(ResourceDefinition custom) {
        return FieldLabels.of(version(custom).selectable());
    }

    /** A stored object as a client of this resource's version reads it. */
    public ObjectNode show(ResourceDefinition custom, ObjectNode stored) {
        CustomDefinition definition =
                Objects.requireNonNull(served.definitions().get(custom.gvk()));
        ObjectNode read = new StoredForm(definition, embedded).convert(stored, custom.stored());
        if (!hasWebhook(definition.conversion())
                && !GroupVersionKind.of(read).equals(custom.gvk())) {
            version(custom)
                    .pruneStored(VersionConverter.SAME_SHAPE.convert(read, custom.gvk()), embedded);
        }
        return read;
    }

    /** The Scale of an object whose resource has that subresource. */
    public StoredObject scale(ResourceDefinition custom, StoredObject object) {
        CustomVersion.Scale scale = Objects.requireNonNull(version(custom).scale());
        return ScaleStore.show(object, scale.replicas(), scale::selectorOf);
    }

    /** The given tables, extended by those of custom resources. */
    public TablePrinter tables(TablePrinter printer, Tables tables, InstantSource clock) {
        return new CustomTables(
                printer,
                () -> tables.columns("").getFirst(),
                custom ->
                        served.versions().containsKey(custom.gvk())
                                ? version(custom).columns()
                                : List.of(),
                clock);
    }

    private CustomVersion version(ResourceDefinition custom) {
        return Objects.requireNonNull(served.versions().get(custom.gvk()));
    }

    @Override
    public OpenApiV2 openApiV2() {
        return openApi.v2(served);
    }

    @Override
    public OpenApiV3 openApiV3() {
        return openApi.v3(served);
    }
}
