package io.jarnetes.tests.kubernetes.histories;

import io.jarnetes.kubeclient.Resource;
import io.jarnetes.tests.kubernetes.histories.Action.Request;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The random choices for one history, and the objects that it has probably created so far. */
final class Choices {
    private final SplittableRandom random;
    private final String namespace;
    private final boolean racy;
    private final Set<String> created = new HashSet<>();

    Choices(long seed, boolean racy) {
        this.random = new SplittableRandom(seed);
        this.namespace = History.NAMESPACE_PREFIX + seed;
        this.racy = racy;
    }

    String namespace() {
        return namespace;
    }

    /** Whether the outcome may depend on races, on random choices or on long timers. */
    boolean racy() {
        return racy;
    }

    boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    int upTo(int most) {
        return random.nextInt(most + 1);
    }

    @SafeVarargs
    final <T> T of(T... options) {
        return options[random.nextInt(options.length)];
    }

    <T> T from(List<T> options) {
        return options.get(random.nextInt(options.size()));
    }

    /** The text once in so many times, and otherwise an empty one. */
    String maybe(int count, String text) {
        return oneIn(count) ? text : "";
    }

    /** As {@link #maybe}, but only in a {@link #racy} history. */
    String maybeRacy(int count, String text) {
        return racy ? maybe(count, text) : "";
    }

    /** Joins the entries of a YAML map or list, without the empty ones. */
    static String join(String... entries) {
        return Stream.of(entries).filter(one -> !one.isEmpty()).collect(Collectors.joining(", "));
    }

    String path(Resource resource, String name) {
        return resource.path(namespace, name);
    }

    /** A creation whose body has these entries beside the name, the kind and the version. */
    Request create(Resource resource, String name, String metadata, String rest) {
        created.add(path(resource, name));
        return Request.create(
                resource.path(namespace),
                "{%s}"
                        .formatted(
                                join(
                                        "apiVersion: " + resource.apiVersion(),
                                        "kind: " + resource.kind(),
                                        "metadata: {%s}".formatted(join("name: " + name, metadata)),
                                        rest)));
    }

    /** A deletion with any propagation policy. */
    Request delete(Resource resource, String name) {
        created.remove(path(resource, name));
        String policy = of("Background", "Foreground", "Orphan");
        // The controller deletes a slice without an owner if it still sees the Service.
        boolean races = resource.equals(Resource.SERVICES) && policy.equals("Orphan");
        return new Request(
                "DELETE",
                path(resource, name),
                "{propagationPolicy: %s}".formatted(races && !racy ? "Background" : policy));
    }

    /** Creates the object if it is missing. Otherwise changes it, or sometimes deletes it. */
    Request step(
            Resource resource, String name, Supplier<Request> create, Supplier<Request> change) {
        if (!created.contains(path(resource, name))) {
            return create.get();
        }
        return oneIn(4) ? delete(resource, name) : change.get();
    }

    Request patchSpec(Resource resource, String name, String entries) {
        return Request.patch(path(resource, name), "{spec: {%s}}".formatted(entries));
    }

    /** What an impatient user does with an object that doesn't go away. */
    Request removeFinalizers(Resource resource, String name) {
        return Request.patch(path(resource, name), "{metadata: {finalizers: null}}");
    }

    void forgetNamespace() {
        created.removeIf(path -> path.contains(namespace));
    }
}
