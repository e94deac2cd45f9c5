package io.jarnetes.testing;

import io.jarnetes.testing.Manifests.Manifest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Orders loaded objects, so that each comes after those that it needs. */
final class ManifestOrder {

    /** Admission looks these kinds up when others are created. */
    private static final String PREREQUISITES =
            "ServiceAccount|Secret|ConfigMap|LimitRange|.*\\.k8s\\.io/(.*Class|.*Role|.*RoleBinding)";

    /** Within a stage, objects keep the order of their files. */
    private enum Stage {
        DEFINITIONS,
        PREREQUISITES,
        OBJECTS
    }

    private ManifestOrder() {}

    static List<Manifest> of(List<Manifest> all) {
        List<Manifest> ordered = new ArrayList<>();
        int fixed = 0;
        for (Manifest manifest : all) {
            int user = firstUser(manifest, ordered.subList(0, fixed));
            if (user >= 0) {
                ordered.add(user, manifest);
                fixed++;
            } else if (!manifest.isAdmission()) {
                ordered.add(manifest);
            } else {
                // The user has chosen which objects this one checks. Only a CRD or Namespace that
                // an earlier object needs may move past it.
                sortFrom(fixed, ordered);
                ordered.add(manifest);
                fixed = ordered.size();
            }
        }
        sortFrom(fixed, ordered);
        return ordered;
    }

    /** The index of the first object that needs this CRD or Namespace; otherwise -1. */
    private static int firstUser(Manifest manifest, List<Manifest> earlier) {
        if (stage(manifest) != Stage.DEFINITIONS) {
            return -1;
        }
        return IntStream.range(0, earlier.size())
                .filter(i -> needs(earlier.get(i).object(), manifest.object()))
                .findFirst()
                .orElse(-1);
    }

    private static boolean needs(Tree object, Tree definition) {
        Tree spec = definition.at("spec");
        return definition.groupKind().equals("Namespace")
                ? object.namespace().equals(definition.text("metadata", "name"))
                : object.groupKind().equals(spec.text("group") + "/" + spec.text("names", "kind"));
    }

    private static void sortFrom(int first, List<Manifest> list) {
        list.subList(first, list.size()).sort(Comparator.comparing(ManifestOrder::stage));
    }

    private static Stage stage(Manifest manifest) {
        Tree object = manifest.object();
        if (object.groupKind().equals("Namespace")
                || object.group().equals("apiextensions.k8s.io")) {
            return Stage.DEFINITIONS;
        }
        return manifest.file().inFolder() && object.groupKind().matches(PREREQUISITES)
                ? Stage.PREREQUISITES
                : Stage.OBJECTS;
    }

    /** Whether an admission or conversion webhook has no address that the API server can call. */
    static boolean hasUnreachableWebhook(List<Manifest> all) {
        return all.stream()
                .map(Manifest::object)
                .flatMap(object ->
                        Stream.concat(
                                object.list("webhooks").stream(),
                                Stream.of(object.at("spec", "conversion", "webhook"))))
                .anyMatch(hook -> !hasAddress(hook, all));
    }

    private static boolean hasAddress(Tree hook, List<Manifest> all) {
        Tree service = hook.at("clientConfig", "service");
        return !service.has()
                || all.stream().anyMatch(each -> givesAddress(each.object(), service));
    }

    private static boolean givesAddress(Tree object, Tree service) {
        String name =
                switch (object.groupKind()) {
                    case "Service" ->
                            object.map("spec", "selector").isEmpty()
                                    ? object.text("metadata", "name")
                                    : "";
                    case "discovery.k8s.io/EndpointSlice" ->
                            object.text("metadata", "labels", "kubernetes.io/service-name");
                    default -> "";
                };
        String namespace = object.namespace().isEmpty() ? "default" : object.namespace();
        return name.equals(service.text("name")) && namespace.equals(service.text("namespace"));
    }
}
