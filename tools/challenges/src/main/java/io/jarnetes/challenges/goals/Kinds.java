package io.jarnetes.challenges.goals;

import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.VersionOrder;
import io.jarnetes.backup.values.RegistryNames;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds resources by the names that kubectl takes. It doesn't use discovery, so it works before a
 * cluster runs, and while an APIService is dead.
 */
public final class Kinds {

    static final String DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

    static final String NAME = "[A-Za-z][A-Za-z0-9.-]*";

    static final Kinds BUILT_IN =
            new Kinds(ResourceTable.builtIn().all().stream().map(Kinds::builtIn).toList());

    private record Kind(Resource resource, List<String> aliases) {

        boolean hasName(String name) {
            String[] parts = name.toLowerCase(Locale.ROOT).split("\\.", 2);
            // kubectl also takes the beginning of a group, as in "roles.rbac".
            return aliases.contains(parts[0])
                    && (parts.length == 1
                            || (resource.group() + ".").startsWith(parts[1] + ".")
                            || parts[1].equals(resource.version() + "." + resource.group()));
        }
    }

    /** The preferred version of each resource comes first. */
    private final List<Kind> kinds;

    private Kinds(List<Kind> kinds) {
        this.kinds = kinds;
    }

    private static Kind builtIn(ResourceDefinition type) {
        return new Kind(
                new Resource(
                        type.group(),
                        type.version(),
                        type.plural(),
                        type.kind(),
                        type.namespaced()),
                RegistryNames.aliases(type));
    }

    /** The built-in kinds, and those of these CRDs. */
    static Kinds with(List<ObjectNode> definitions) {
        List<Kind> kinds = new ArrayList<>(BUILT_IN.kinds);
        for (ObjectNode definition : definitions) {
            Trees.items(definition, "spec", "versions").stream()
                    .filter(version -> Trees.flag(version, "served"))
                    .map(version -> Trees.text(version, "name"))
                    .sorted(VersionOrder.PREFERRED_FIRST)
                    .forEach(version -> kinds.add(custom(definition.path("spec"), version)));
        }
        return new Kinds(kinds);
    }

    private static Kind custom(JsonNode spec, String version) {
        JsonNode names = spec.path("names");
        return new Kind(
                new Resource(
                        Trees.text(spec, "group"),
                        version,
                        Trees.text(names, "plural"),
                        Trees.text(names, "kind"),
                        Trees.text(spec, "scope").equals("Namespaced")),
                RegistryNames.aliases(spec));
    }

    /** Whether a name ends with a group that a CRD could have. */
    static boolean hasCustomGroup(String name) {
        String group = name.substring(name.indexOf('.') + 1);
        return group.contains(".") && ResourceTable.known().group(group).isEmpty();
    }

    /** The subresources of a built-in kind, or else those that a CRD can have. */
    static List<String> subresources(String name) {
        return ResourceTable.known().all().stream()
                .filter(type -> builtIn(type).hasName(name))
                .findFirst()
                .map(type -> type.subresources().stream().map(each -> each.name()).toList())
                .orElse(List.of("status", "scale"));
    }

    /** Asks for the CRDs only if the kind isn't built in. */
    static Optional<Resource> find(String name, Supplier<List<ObjectNode>> definitions) {
        return BUILT_IN.named(name).or(() -> with(definitions.get()).named(name));
    }

    /** Fails if the kind is neither built in, nor declared by a CRD. */
    public static Resource require(String name, ApiClient api) {
        return find(name, () -> Trees.objects(api.get(DEFINITIONS), "items"))
                .orElseThrow(() ->
                        new UserException("the cluster has no resource type \"" + name + "\""));
    }

    Optional<Resource> named(String name) {
        return kinds.stream().filter(kind -> kind.hasName(name)).map(Kind::resource).findFirst();
    }

    /** The full name of an object's kind, such as {@code Deployment.v1.apps}. */
    public static String nameOf(JsonNode object) {
        String[] parts = Trees.text(object, "apiVersion").split("/", 2);
        return Trees.text(object, "kind")
                + "."
                + (parts.length == 1 ? parts[0] + "." : parts[1] + "." + parts[0]);
    }
}
