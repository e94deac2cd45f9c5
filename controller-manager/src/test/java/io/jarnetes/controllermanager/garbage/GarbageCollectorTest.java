package io.jarnetes.controllermanager.garbage;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

class GarbageCollectorTest {

    @AutoClose private final World world = new World();

    /** Creates a ConfigMap with these owners. */
    private void thing(String name, boolean blocks, String... owners) {
        ArrayNode references = Trees.array();
        for (String owner : owners) {
            references.add(
                    Json.of(
                            "apiVersion",
                            "v1",
                            "kind",
                            "ConfigMap",
                            "name",
                            owner,
                            "uid",
                            "uid-" + owner,
                            "blockOwnerDeletion",
                            blocks));
        }
        world.store()
                .put(
                        Resource.CONFIG_MAPS,
                        KubeObject.of(
                                Json.of(
                                        "metadata",
                                        Json.of(
                                                "namespace",
                                                "ns",
                                                "name",
                                                name,
                                                "uid",
                                                "uid-" + name,
                                                "ownerReferences",
                                                references))));
    }

    private Set<String> left() {
        return new HashSet<>(world.names(Resource.CONFIG_MAPS));
    }

    private void start() {
        world.start(GarbageCollector::start);
        // The collector begins a second after the other controllers.
        world.advance(Duration.ofSeconds(1));
    }

    /**
     * Random owners. After some are deleted, the objects that must remain are those without owners
     * and those with a remaining owner; a deletion that orphans its dependents keeps them too.
     */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void leavesTheSameObjectsAsASimpleModel(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int size = 40;
        Map<String, Set<String>> owners = new HashMap<>();
        for (int i = 0; i < size; i++) {
            Set<String> own = new HashSet<>();
            for (int j = 0; i > 0 && j < random.nextInt(3); j++) {
                own.add("t" + random.nextInt(i));
            }
            if (random.nextInt(10) == 0) {
                own.add("nobody" + i);
            }
            owners.put("t" + i, own);
            thing("t" + i, random.nextBoolean(), own.toArray(String[]::new));
        }
        Map<String, Set<String>> model = new HashMap<>(owners);
        collect(model);
        start();
        world.until("seed " + seed + ": the first sweep", () -> owned().equals(model));
        for (int i = 0; i < 6; i++) {
            List<String> names = model.keySet().stream().sorted().toList();
            if (names.isEmpty()) {
                return;
            }
            String name = names.get(random.nextInt(names.size()));
            String policy = List.of("Background", "Foreground", "Orphan").get(random.nextInt(3));
            world.delete(Resource.CONFIG_MAPS, name, policy);
            model.remove(name);
            if (policy.equals("Orphan")) {
                model.values().forEach(own -> own.remove(name));
            }
            collect(model);
            world.until(
                    "seed " + seed + ": " + policy + " deletion of " + name,
                    () -> owned().equals(model));
        }
    }

    /** The owners of each object, by name. */
    private Map<String, Set<String>> owned() {
        Map<String, Set<String>> owned = new HashMap<>();
        for (KubeObject thing : world.store().list(Resource.CONFIG_MAPS, "ns")) {
            Set<String> names = new HashSet<>();
            thing.owners().forEach(owner -> names.add(owner.name()));
            owned.put(thing.name(), names);
        }
        return owned;
    }

    /**
     * Removes objects that had owners and have none left, until nothing changes; drops references
     * to removed ones.
     */
    private static void collect(Map<String, Set<String>> model) {
        boolean changed = true;
        while (changed) {
            changed =
                    model.entrySet()
                            .removeIf(entry ->
                                    !entry.getValue().isEmpty()
                                            && entry.getValue().stream()
                                                    .noneMatch(model::containsKey));
        }
        model.values().forEach(own -> own.retainAll(Set.copyOf(model.keySet())));
    }

    @Test
    void foregroundDeletionRemovesTheOwnerLast() {
        thing("owner", true);
        thing("child", true, "owner");
        thing("grandchild", true, "child");
        world.store()
                .observe(change -> {
                    if (change.type().equals("DELETED") && change.object().name().equals("owner")) {
                        assertThat(left()).isEmpty();
                    }
                });
        start();
        world.delete(Resource.CONFIG_MAPS, "owner", "Foreground");
        world.until("all objects to be deleted", () -> left().isEmpty());
    }

    @Test
    void foregroundDeletionWaitsOnlyForBlockingDependents() {
        thing("owner", true);
        thing("child", false, "owner");
        world.edit(Resource.CONFIG_MAPS, "child", "{metadata: {finalizers: [example.com/wait]}}");
        start();
        world.delete(Resource.CONFIG_MAPS, "owner", "Foreground");
        world.until("the owner to be deleted", () -> left().equals(Set.of("child")));
        world.until(
                "the child to be deleted",
                () -> world.get(Resource.CONFIG_MAPS, "child").deleting());
    }

    @Test
    void orphaningRemovesOwnerReferences() {
        thing("owner", true);
        thing("other", true);
        thing("child", true, "owner", "other");
        start();
        world.delete(Resource.CONFIG_MAPS, "owner", "Orphan");
        world.until("the owner to be deleted", () -> left().equals(Set.of("other", "child")));
        assertThat(world.get(Resource.CONFIG_MAPS, "child").owners())
                .extracting(owner -> owner.name())
                .containsExactly("other");
    }

    @Test
    void aDependentThatTakesNoStrategicPatchIsOrphanedToo() {
        thing("owner", false);
        thing("child", false, "owner");
        start();
        AtomicBoolean first = new AtomicBoolean(true);
        ApiException unsupported = ApiException.of(415, Json.of("reason", "UnsupportedMediaType"));
        world.server()
                .refuse(ask ->
                        ask.toString().equals("PATCH configmaps ns/child") && first.getAndSet(false)
                                ? unsupported
                                : null);
        world.delete(Resource.CONFIG_MAPS, "owner", "Orphan");
        world.settle();
        assertThat(first).isFalse();
        assertThat(owned()).isEqualTo(Map.of("child", Set.of()));
    }

    @Test
    void aRecreatedOwnerDoesNotKeepDependents() {
        thing("owner", true);
        world.store()
                .put(
                        Resource.CONFIG_MAPS,
                        KubeObject.of(
                                Json.of(
                                        "metadata",
                                        Json.of(
                                                "namespace",
                                                "ns",
                                                "name",
                                                "child",
                                                "ownerReferences",
                                                List.of(
                                                        Json.of(
                                                                "apiVersion", "v1",
                                                                "kind", "ConfigMap",
                                                                "name", "owner",
                                                                "uid", "before"))))));
        start();
        world.until("the garbage to be deleted", () -> left().equals(Set.of("owner")));
    }

    @Test
    void danglingReferencesAreRemovedIfAnotherOwnerExists() {
        thing("owner", true);
        thing("child", true, "owner", "gone");
        start();
        world.until(
                "one remaining owner reference",
                () -> world.get(Resource.CONFIG_MAPS, "child").owners().size() == 1);
        assertThat(left()).containsExactlyInAnyOrder("owner", "child");
    }

    @Test
    void foregroundDeletionOfACycleEnds() {
        thing("a", true, "b");
        thing("b", true, "a");
        start();
        world.delete(Resource.CONFIG_MAPS, "a", "Foreground");
        world.until("all objects to be deleted", () -> left().isEmpty());
    }

    /** Creates a ConfigMap in a namespace, whose one owner has this kind, name and UID. */
    private void owned(String namespace, String name, String kind, String owner, String uid) {
        world.put(
                Resource.CONFIG_MAPS,
                ("{metadata: {namespace: %s, name: %s, ownerReferences: [{apiVersion: v1, kind: %s,"
                                + " name: %s, uid: %s}]}}")
                        .formatted(namespace, name, kind, owner, uid));
    }

    private void anOwnerThatIsKnown() {
        thing("owner", false);
        start();
    }

    @Test
    void anOwnerInAnotherNamespaceDoesNotCount() {
        anOwnerThatIsKnown();
        owned("elsewhere", "dependent", "ConfigMap", "owner", "uid-owner");
        world.until("the garbage to be deleted", () -> left().equals(Set.of("owner")));
        world.until(
                "the event",
                () ->
                        world.events()
                                .contains(
                                        "OwnerRefInvalidNamespace: ownerRef [v1/ConfigMap,"
                                                + " namespace: elsewhere, name: owner, uid:"
                                                + " uid-owner] does not exist in namespace"
                                                + " \"elsewhere\""));
    }

    @Test
    void aDependentSeenBeforeItsForeignOwnerIsDeleted() {
        thing("owner", false);
        owned("elsewhere", "dependent", "ConfigMap", "owner", "uid-owner");
        thing("rightful", false, "owner");
        start();
        world.until("the garbage to be deleted", () -> left().equals(Set.of("owner", "rightful")));
    }

    @Test
    void theOwnersKindAndNameMustMatchTheReference() {
        anOwnerThatIsKnown();
        owned("ns", "wrong-kind", "Secret", "owner", "uid-owner");
        owned("ns", "wrong-name", "ConfigMap", "other", "uid-owner");
        owned("ns", "right", "ConfigMap", "owner", "uid-owner");
        world.until("the garbage to be deleted", () -> left().equals(Set.of("owner", "right")));
    }

    @Test
    void aMissingOwnerIsMissingForAllReferences() {
        owned("ns", "one", "ConfigMap", "gone", "uid-gone");
        owned("elsewhere", "two", "ConfigMap", "gone", "uid-gone");
        owned("ns", "three", "Secret", "gone", "uid-gone");
        start();
        world.until("the garbage to be deleted", () -> left().isEmpty());
    }

    @Test
    void aClusterScopedObjectWithANamespacedOwnerIsKept() {
        thing("owner", false);
        world.put(
                Resource.NODES,
                "{metadata: {name: node-0, ownerReferences: [{apiVersion: v1, kind: ConfigMap,"
                        + " name: owner, uid: uid-owner}]}}");
        owned("ns", "dependent", "ConfigMap", "gone", "uid-gone");
        start();
        world.until("the garbage to be deleted", () -> left().equals(Set.of("owner")));
        assertThat(world.names(Resource.NODES)).containsExactly("node-0");
    }

    /** The owner's resource is listed long before the dependent's. */
    @Test
    void dependentsThatAreOrphanedBeforeTheStartStay() {
        thing("owner", false);
        world.put(
                Resource.LEASES,
                "{metadata: {namespace: ns, name: kept, ownerReferences: [{apiVersion: v1,"
                        + " kind: ConfigMap, name: owner, uid: uid-owner}]}}");
        world.delete(Resource.CONFIG_MAPS, "owner", "Orphan");
        start();
        // Orphaning waits until all resources are listed, and looks again after a second.
        world.advance(Duration.ofSeconds(1));
        world.until("the owner to go", () -> left().isEmpty());
        assertThat(world.get(Resource.LEASES, "kept").owners()).isEmpty();
    }

    @Test
    void theRemainingReferencesStayAsTheyWere() {
        thing("kept", false);
        thing("child", true, "kept", "gone");
        JsonNode kept =
                world.get(Resource.CONFIG_MAPS, "child").at("metadata", "ownerReferences").path(0);
        start();
        assertThat(world.get(Resource.CONFIG_MAPS, "child").at("metadata", "ownerReferences"))
                .containsExactly(kept);
    }

    @Test
    void aDependentThatCannotBeOrphanedDoesNotKeepTheOthers() {
        thing("owner", false);
        thing("a", false, "owner");
        thing("b", false, "owner");
        start();
        world.server().forbid("PATCH configmaps ns/a");
        world.delete(Resource.CONFIG_MAPS, "owner", "Orphan");
        world.settle();
        assertThat(owned())
                .isEqualTo(Map.of("owner", Set.of(), "a", Set.of("owner"), "b", Set.of()));
    }

    @Test
    void aForegroundDeletionWaitsForDependentsThatAreListedLater() {
        // More resources than are followed in one round, and the dependent's comes last.
        for (int i = 0; i < 100; i++) {
            world.server()
                    .serve(new Resource("example.com", "v1", "thing" + i + "s", "Thing" + i, true));
        }
        Resource last = new Resource("z.example.com", "v1", "lasts", "Last", true);
        world.server().serve(last);
        thing("owner", false);
        world.put(
                last,
                "{metadata: {namespace: ns, name: child, finalizers: [x/y], ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: owner, uid: uid-owner, blockOwnerDeletion: true}]}}");
        world.delete(Resource.CONFIG_MAPS, "owner", "Foreground");
        start();
        world.advance(Duration.ofSeconds(2));
        world.advance(Duration.ofSeconds(1));
        assertThat(world.get(last, "child").deleting()).isTrue();
        assertThat(left()).containsExactly("owner");
    }
}
