package io.jarnetes.apiserver.server.capacity;

import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.storage.Storage;
import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.kubemodel.Trees;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Finds the objects that have filled the heap, with little memory of its own. */
final class LargestParts {
    private static final int MOST_PARTS = 3;
    private static final int SAMPLE_OBJECTS = 25;

    private LargestParts() {}

    /** Leaves out the resources that weigh less than {@code leastBytes}. */
    static List<Shortage.Part> of(Storage storage, long leastBytes) {
        return storage.resources().stream()
                .map(resource -> Map.entry(resource, Stored.in(resource)))
                .filter(each -> each.getValue().weightBytes() >= leastBytes)
                .sorted(Comparator.comparingLong(each -> -each.getValue().weightBytes()))
                .limit(MOST_PARTS)
                .map(each -> part(each.getKey(), each.getValue()))
                .toList();
    }

    private static Shortage.Part part(Storage.Resource resource, Stored stored) {
        List<StoredObject> sample = resource.lister().sample(SAMPLE_OBJECTS);
        return new Shortage.Part(
                new GroupResource(resource.group(), resource.name()).toString(),
                stored.objects(),
                stored.bytes(),
                ofMost(sample, metadata -> Trees.text(metadata, "namespace")),
                ofMost(sample, LargestParts::owner));
    }

    private static String owner(ObjectNode metadata) {
        JsonNode owner = metadata.path("ownerReferences").path(0);
        return owner.isObject()
                ? Trees.text(owner, "kind").toLowerCase(Locale.ROOT)
                        + "/"
                        + Trees.text(owner, "name")
                : "";
    }

    /** The value that more than half of the sample's bytes have; empty if there is none. */
    private static String ofMost(List<StoredObject> sample, Function<ObjectNode, String> value) {
        long total = sample.stream().mapToLong(each -> each.json().length).sum();
        Map<String, Long> bytes = new HashMap<>();
        for (StoredObject each : sample) {
            String found = value.apply(each.metadata());
            if (bytes.merge(found, (long) each.json().length, Long::sum) > total / 2) {
                return found;
            }
        }
        return "";
    }
}
