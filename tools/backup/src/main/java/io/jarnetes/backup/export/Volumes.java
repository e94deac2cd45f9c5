package io.jarnetes.backup.export;

import io.jarnetes.backup.values.Ref;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Decides whether a PVC gets its PV again. A PVC that names a lost PV stays pending for ever. */
record Volumes(Lookup lookup, Fate fate, Rescue rescue, Notes notes, boolean folder) {
    static final String POLICY = "persistentVolumeReclaimPolicy";

    private static final String BOUND = "pv.kubernetes.io/bound-by-controller";

    /** The key of a PVC's PV. For an unbound PVC, no object has that key. */
    static String key(ObjectNode claim, Lookup lookup) {
        return lookup.key(Item.VOLUMES, "", Ref.text(claim, "/spec/volumeName"));
    }

    static String claimKey(ObjectNode volume, Lookup lookup) {
        JsonNode claim = volume.at("/spec/claimRef");
        return lookup.key(Item.CLAIMS, Ref.text(claim, "/namespace"), Ref.text(claim, "/name"));
    }

    /** Whether this is a PV whose deletion can't end, because its PVC stays. */
    boolean staysInUse(Item item) {
        ObjectNode volume = item.is(Item.VOLUMES) ? lookup.current(item.key()) : null;
        if (volume == null || !isBound(volume)) {
            return false;
        }
        String claim = claimKey(volume, lookup);
        return lookup.current(claim) != null && !fate.isDoomed(claim);
    }

    void describeDeletion(Item volume) {
        if (!fate.isDoomed(volume.key())) {
            return;
        }
        if (staysInUse(volume)) {
            notes.name("these stay Terminating, and work, while their PVCs exist", volume);
        } else if (rescue.saves(volume)) {
            notes.name(
                    "if these are deleted before they get the policy Retain, the export recreates them, but their disks may be erased",
                    volume);
        }
    }

    static boolean isRetained(ObjectNode volume) {
        return Ref.text(volume, "/spec/" + POLICY).equals("Retain");
    }

    /** Only a PV that its PVC has released is reclaimed. */
    static boolean isErased(Item item, Lookup lookup) {
        ObjectNode last = lookup.object(lookup.last(item.key()));
        return last != null
                && !lookup.exists(item.key())
                && !lookup.isDoubtful(lookup.last(item.key()))
                && !isRetained(last)
                && !isBound(last)
                && last.at("/spec/claimRef").has("uid");
    }

    static boolean isBound(ObjectNode volume) {
        return Ref.text(volume, "/status/phase").equals("Bound");
    }

    /**
     * People rescue a PV with Retain after its deletion has begun, or after the backup. If the old
     * policy returned while the PV is released, the provisioner would erase its disk.
     */
    void keepRetained(Item item, ObjectNode manifest) {
        ObjectNode last = lookup.object(lookup.last(item.key()));
        if (last == null || isRetained(manifest)) {
            return;
        }
        if (isRetained(last) || lookup.exists(item.key())) {
            manifest.withObjectProperty("spec").put(POLICY, "Retain");
            notes.name(
                    isRetained(last)
                            ? "these keep their later reclaim policy, Retain"
                            : "these get the reclaim policy Retain, because the old one would erase a released disk; change it back once they are bound",
                    item);
        }
    }

    /** The last known state of a PVC's PV, whose policy decides what happens to the data. */
    private @Nullable Item of(ObjectNode claim) {
        String name = Ref.text(claim, "/spec/volumeName");
        return name.isEmpty() ? null : lookup.last(key(claim, lookup));
    }

    /** The PV that still has this PVC's data, and that no other PVC has taken. */
    @Nullable Item retained(ObjectNode claim) {
        Item item = of(claim);
        ObjectNode volume = item == null ? null : lookup.object(item);
        return item != null
                        && volume != null
                        && (isRetained(volume) || rescue.saves(item))
                        && !isTaken(volume, claim)
                ? item
                : null;
    }

    /**
     * Whether a PV will be missing only if its rescue comes too late. It must not be created again
     * then, because its disk is erased.
     */
    boolean mayBeErased(Item volume) {
        return rescue.saves(volume) && !fate.isDoomed(volume.key());
    }

    /**
     * Fewer replicas would delete the PVCs of the others. A backup can't tell how many there are.
     */
    void keepClaims(Item set, ObjectNode manifest) {
        if (lookup.exists(set.key())
                && !fate.isDoomed(set.key())
                && manifest.at("/spec/persistentVolumeClaimRetentionPolicy")
                        instanceof ObjectNode policy
                && Ref.text(policy, "/whenScaled").equals("Delete")) {
            policy.put("whenScaled", "Retain");
            notes.name(
                    "these get whenScaled: Retain, because fewer replicas would delete PVCs; change it back if you want that",
                    set);
        }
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
        if (lookup.isDoubtful(last)) {
            notes.name(
                    "check the reclaim policy of these PVs, because their salvaged value is uncertain or may be outdated",
                    last);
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
        } else if (retained(claim) != null) {
            rescued(item, claim, manifest, last);
        } else if (claim.at("/metadata/annotations").has(BOUND)) {
            Manifest.unbind(manifest);
            notes.add(whyEmpty(volume, claim).formatted(item.name(), last.name()));
        } else {
            notes.add(
                    "%s will stay pending unless %s is available"
                            .formatted(item.name(), last.name()));
        }
    }

    /** A freed PV is reserved for its PVC's name, so the PVC gets it without asking for it. */
    private void rescued(Item item, ObjectNode claim, ObjectNode manifest, Item volume) {
        if (mayBeErased(volume)
                && claim.at("/metadata/annotations").has(BOUND)
                && (folder || !fate.isDoomed(item.key()))) {
            Manifest.unbind(manifest);
        }
        notes.add("%s keeps %s, if that gets Retain in time".formatted(item.name(), volume.name()));
    }

    /** A sentence with places for the names of the PVC and the PV. */
    private static String whyEmpty(@Nullable ObjectNode volume, ObjectNode claim) {
        if (volume == null) {
            return "%s will get a new, empty volume, because %s isn't in the history; its disk may still have the data";
        }
        return isBound(volume) && volume.at("/spec/claimRef/uid").equals(claim.at("/metadata/uid"))
                ? "%s will get a new, empty volume if the cluster lacks it; unless the PVC was deleted and is gone, the disk still has the data, so export and apply %s first; that sets the policy Retain"
                : "%s will get a new, empty volume, because %s isn't retained";
    }
}
