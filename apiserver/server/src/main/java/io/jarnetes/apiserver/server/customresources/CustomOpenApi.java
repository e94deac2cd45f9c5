package io.jarnetes.apiserver.server.customresources;

import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.server.openapi.CustomSchemas;
import io.jarnetes.apiserver.server.openapi.OpenApiV2;
import io.jarnetes.apiserver.server.openapi.OpenApiV3;
import java.util.ArrayList;
import java.util.List;

/** The OpenAPI documents of what is served. They are brought up to date when somebody asks. */
final class CustomOpenApi {

    /**
     * @param table identifies the snapshot that the documents describe
     */
    private record Documents(ResourceTable table, OpenApiV2 v2, OpenApiV3 v3) {}

    private final Schema schema;
    private volatile Documents newest;

    CustomOpenApi(Schema schema, ResourceTable builtIn) {
        this.schema = schema;
        this.newest =
                new Documents(
                        builtIn,
                        new OpenApiV2(schema, builtIn, builtIn.release().text()),
                        new OpenApiV3(schema, builtIn, builtIn.release().text()));
    }

    OpenApiV2 v2(ServedKinds served) {
        return documents(served).v2();
    }

    OpenApiV3 v3(ServedKinds served) {
        return documents(served).v3();
    }

    private Documents documents(ServedKinds served) {
        Documents last = newest;
        ResourceTable table = served.table();
        if (last.table() != table) {
            CustomSchemas schemas = new CustomSchemas(schema, resources(served));
            last =
                    new Documents(
                            table, last.v2().with(schemas, table), last.v3().with(schemas, table));
            newest = last;
        }
        return last;
    }

    private static List<CustomSchemas.Resource> resources(ServedKinds served) {
        List<CustomSchemas.Resource> resources = new ArrayList<>();
        served.versions()
                .forEach((kind, version) ->
                        served.table()
                                .find(kind)
                                .ifPresent(definition ->
                                        resources.add(
                                                new CustomSchemas.Resource(
                                                        definition,
                                                        version.declared().text(),
                                                        version.selectable()))));
        return resources;
    }
}
