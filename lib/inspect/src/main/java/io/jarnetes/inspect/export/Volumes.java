package io.jarnetes.inspect.export;

import io.jarnetes.inspect.values.Ref;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Decides whether a PVC gets its PV again. A PVC that names a lost PV stays pending for ever. */
record Volumes(Lookup lookup, Notes notes) {
    private static final String BOUND = "pv.kubernetes.io/bound-by-controller";

    private static boolean isRetained(ObjectNode volume) {
        return Ref.text(volume, "/spec/persistentVolumeReclaimPolicy").equals("Retain");
    }

    /** For a deleted PV: only one that had a PVC is reclaimed. */
    static boolean isErased(ObjectNode volume) {
        return !isRetained(volume) && volume.at("/spec/claimRef").has("uid");
    }

    /** The last known state of a PVC's PV, whose policy decides what happens to the data. */
    private @Nullable Item of(ObjectNode claim) {
        String name = Ref.text(claim, "/spec/volumeName");
        return name.isEmpty() ? null : lookup.last(lookup.key(Item.VOLUMES, "", name));
    }

    /** The PV that still has this PVC's data, and that no other PVC has taken. */
    @Nullable Item retained(ObjectNode claim) {
        Item item = of(claim);
        ObjectNode volume = item == null ? null : lookup.object(item);
        return volume != null && isRetained(volume) && !isTaken(volume, claim) ? item : null;
    }

    private static boolean isTaken(ObjectNode volume, ObjectNode claim) {
        JsonNode holder = volume.at("/spec/claimRef");
        return holder.has("name")
                && Stream.of("/name", "/namespace")
                        .anyMatch(field ->
                                !Ref.text(holder, field)
                                        .equals(Ref.text(claim, "/metadata" + field)));
    }

    void adjust(Item item, ObjectNode claim, ObjectNode manifest) {
        Item last = of(claim);
        if (last == null) {
            return;
        }
        ObjectNode volume = lookup.object(last);
        if (volume == null && lookup.pair(last) != null) {
            notes.fail(
                    last,
                    "%s, which %s asks for, can't be read".formatted(last.name(), item.name()));
        } else if (volume != null && isRetained(volume)) {
            if (isTaken(volume, claim)) {
                notes.add(
                        "%s will stay pending, because another PVC has taken %s"
                                .formatted(item.name(), last.name()));
            }
        } else if (claim.at("/metadata/annotations").has(BOUND)) {
            Manifest.unbind(manifest);
            notes.add(
                    "%s will get a new, empty volume, because %s %s"
                            .formatted(
                                    item.name(),
                                    last.name(),
                                    volume == null
                                            ? "isn't in the history; its disk may still have the data"
                                            : "isn't retained"));
        } else {
            notes.add(
                    "%s will stay pending unless %s is available"
                            .formatted(item.name(), last.name()));
        }
    }
}
