package io.jarnetes.backup.export;

import io.jarnetes.backup.registry.Registry;
import io.jarnetes.backup.values.Ref;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Finds the disks and volume snapshots that the end of a deletion would erase. */
final class Rescue {
    private static final String SNAPSHOTS = "volumesnapshots.snapshot.storage.k8s.io";
    private static final String CONTENTS = "volumesnapshotcontents.snapshot.storage.k8s.io";

    private final Lookup lookup;
    private final Fate fate;
    private final Notes notes;
    private final Map<Item, ObjectNode> patches = new LinkedHashMap<>();

    Rescue(Lookup lookup, Fate fate, Notes notes) {
        this.lookup = lookup;
        this.fate = fate;
        this.notes = notes;
    }

    /** For each endangered object, the merge patch that sets its policy to Retain. */
    Map<Item, ObjectNode> patches() {
        return patches;
    }

    boolean saves(Item item) {
        return patches.containsKey(item.at(lookup.registry().newest()));
    }

    static boolean concerns(Item item) {
        return Stream.of(Item.CLAIMS, Item.VOLUMES, SNAPSHOTS, CONTENTS).anyMatch(item::is);
    }

    void examine(Item item) {
        ObjectNode object = lookup.object(item);
        if (object == null) {
            return;
        }
        switch (item.place().type()) {
            case Item.CLAIMS -> {
                volume(Volumes.key(object, lookup));
                // It may have been bound after the exported revision.
                ObjectNode now = Objects.requireNonNullElse(lookup.current(item.key()), object);
                volume(Volumes.key(now, lookup));
            }
            case Item.VOLUMES -> volume(item.key());
            case SNAPSHOTS ->
                    content(
                            item,
                            lookup.key(
                                    CONTENTS,
                                    "",
                                    Ref.text(object, "/status/boundVolumeSnapshotContentName")));
            default -> content(item, item.key());
        }
    }

    private void volume(String key) {
        ObjectNode volume = lookup.current(key);
        if (volume == null || !volume.at("/spec/claimRef").has("uid")) {
            return;
        }
        String claim = Volumes.claimKey(volume, lookup);
        // A provisioner deletes a released PV only after it has erased the disk.
        boolean endangered =
                Volumes.isBound(volume)
                        ? fate.isDoomed(key)
                                || fate.isDoomed(claim)
                                || (lookup.current(claim) == null && lookup.wasDeleted(claim))
                        : !Registry.isTerminating(volume);
        if (endangered) {
            retain(key, volume, Volumes.POLICY);
        }
    }

    private void content(Item cause, String key) {
        ObjectNode content = lookup.current(key);
        if (content != null && fate.isLost(cause)) {
            retain(key, content, "deletionPolicy");
            notes.name(
                    "a recovered VolumeSnapshot doesn't get its old content; to use these, import their snapshotHandle as a pre-provisioned snapshot",
                    lookup.item(key, 0));
        }
    }

    private void retain(String key, ObjectNode object, String policy) {
        if (!Ref.text(object, "/spec/" + policy).equals("Retain")) {
            patches.put(
                    lookup.item(key, lookup.registry().newest()), Patches.retain(object, policy));
        }
    }
}
