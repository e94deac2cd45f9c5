package io.jarnetes.apiserver.server.customresources;

import io.jarnetes.apiserver.schema.ApiGroup;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.Subresource;
import io.jarnetes.apiserver.schema.VersionOrder;
import io.jarnetes.apiserver.server.customresources.schema.StructuralSchema;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A CustomResourceDefinition, parsed for serving.
 *
 * @param names with {@code plural}, {@code kind} and the others
 * @param versions the preferred one first
 * @param conversion how objects are converted between versions
 */
record CustomDefinition(
        String group,
        boolean namespaced,
        JsonNode names,
        List<CustomVersion> versions,
        JsonNode conversion) {

    private static final int GROUP_PRIORITY = 1000;
    private static final int VERSION_PRIORITY = 100;
    private static final List<String> VERBS =
            List.of(
                    "delete",
                    "deletecollection",
                    "get",
                    "list",
                    "patch",
                    "create",
                    "update",
                    "watch");
    private static final List<String> SUBRESOURCE_VERBS = List.of("get", "patch", "update");

    /**
     * Reads an apiextensions.k8s.io/v1 CustomResourceDefinition that went through {@link
     * DeclaredSchema#fold}.
     */
    static CustomDefinition read(ObjectNode definition) {
        JsonNode spec = definition.path("spec");
        String group = spec.path("group").asString("");
        List<CustomVersion> versions = new ArrayList<>();
        for (JsonNode version : spec.path("versions")) {
            versions.add(
                    CustomVersion.read(
                            version,
                            !Trees.flag(spec, "preserveUnknownFields"),
                            deprecation(spec, version)));
        }
        versions.sort(Comparator.comparing(CustomVersion::name, VersionOrder.PREFERRED_FIRST));
        return new CustomDefinition(
                group,
                spec.path("scope").asString("").equals("Namespaced"),
                servedNames(definition),
                List.copyOf(versions),
                spec.path("conversion"));
    }

    /** The names under which it is served. Those that another definition has aren't accepted. */
    static JsonNode servedNames(ObjectNode definition) {
        JsonNode wanted = definition.path("spec").path("names");
        JsonNode accepted = definition.path("status").path("acceptedNames");
        // The plural is part of the keys in etcd, so a write to the status must not change it.
        boolean same =
                Stream.of("plural", "kind")
                        .allMatch(name -> wanted.path(name).equals(accepted.path(name)));
        return same ? accepted : wanted;
    }

    /**
     * The deprecation warning of a version. It recommends the best served version that is preferred
     * to this one and not deprecated itself.
     */
    private static String deprecation(JsonNode spec, JsonNode version) {
        String kind = spec.path("names").path("kind").asString("");
        String group = spec.path("group").asString("");
        String name = version.path("name").asString("");
        String warning = group + "/" + name + " " + kind + " is deprecated";
        return spec.path("versions")
                .valueStream()
                .filter(each -> each.path("served").asBoolean(false))
                .filter(each -> !each.path("deprecated").asBoolean(false))
                .map(each -> each.path("name").asString(""))
                .filter(each -> VersionOrder.PREFERRED_FIRST.compare(each, name) < 0)
                .min(VersionOrder.PREFERRED_FIRST)
                .map(better -> warning + "; use " + group + "/" + better + " " + kind)
                .orElse(warning);
    }

    String name(String field) {
        return names.path(field).asString("");
    }

    GroupResource resource() {
        return new GroupResource(group, name("plural"));
    }

    GroupVersionKind kind(CustomVersion version) {
        return new GroupVersionKind(group, version.name(), name("kind"));
    }

    /** The version in which etcd has the objects. */
    CustomVersion stored() {
        return versions.stream()
                .filter(CustomVersion::stored)
                .findFirst()
                .orElseThrow(
                        () -> new IllegalStateException(resource() + " has no stored version"));
    }

    ApiGroup apiGroup() {
        return new ApiGroup(
                group,
                GROUP_PRIORITY,
                versions.stream()
                        .filter(CustomVersion::served)
                        .map(version -> new ApiGroup.ApiVersion(version.name(), VERSION_PRIORITY))
                        .toList());
    }

    /** The group, with the stored version at a higher priority than {@link #apiGroup} gives any. */
    ApiGroup storedVersionFirst() {
        return new ApiGroup(
                group,
                GROUP_PRIORITY,
                List.of(new ApiGroup.ApiVersion(stored().name(), VERSION_PRIORITY + 1)));
    }

    /** One resource for each served version. */
    List<ResourceDefinition> resources() {
        return versions.stream().filter(CustomVersion::served).map(this::resource).toList();
    }

    private ResourceDefinition resource(CustomVersion version) {
        List<Subresource> subresources = new ArrayList<>();
        if (version.status()) {
            subresources.add(new Subresource("status", kind(version), SUBRESOURCE_VERBS, false));
        }
        if (version.scale() != null) {
            GroupVersionKind scale = new GroupVersionKind("autoscaling", "v1", "Scale");
            subresources.add(new Subresource("scale", scale, SUBRESOURCE_VERBS, true));
        }
        return new ResourceDefinition(
                group,
                version.name(),
                name("plural"),
                name("kind"),
                name("singular"),
                namespaced,
                VERBS,
                StructuralSchema.texts(names.path("shortNames")),
                StructuralSchema.texts(names.path("categories")),
                subresources,
                group + "/" + name("plural"),
                kind(stored()),
                true,
                true,
                version.deprecation(),
                name("listKind"));
    }
}
