package io.jarnetes.backup.export;

import io.jarnetes.backup.values.Ref;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Writes the steps that keep a running deletion, and the recovery itself, from destroying data. The
 * deletion may have begun or ended since the backup, so each line first looks at the cluster.
 */
record Precautions(Export export, Parts parts, boolean batch) {
    private static final String TERMINATING = ".metadata.deletionTimestamp";

    /**
     * An exported PVC, and its PV at the source's newest revision.
     *
     * @param lost whether the source knows of the PVC's deletion
     */
    private record Binding(ObjectNode claim, ObjectNode volume, boolean lost) {
        /** A namespace's deletion reaches its PVCs only when its Pods are gone. */
        List<ObjectNode> holders() {
            return List.of(
                    Patches.named("v1", "Namespace", Ref.text(claim, "/metadata/namespace")),
                    Patches.empty(claim));
        }

        /** Whether the PV has this value, and still refers to the old PVC, in a Go template. */
        String has(String field, String value) {
            return "and (eq %s %s) (eq (print .spec.claimRef.uid) %s)"
                    .formatted(field, quoted(value), quoted(Lookup.uid(claim)));
        }
    }

    /** Sets the policy Retain where the end of a deletion would erase data. */
    Script retain(Path file) throws IOException {
        Script script = new Script(batch);
        for (Map.Entry<Item, ObjectNode> each : export.rescue().patches().entrySet()) {
            String patch = parts.add("patch", Patches.json(each.getValue()));
            script.add(script.patchUnlessMissing(patch));
            export.notes()
                    .urge(
                            "a deletion is about to erase the data of %s; run the script %s now, which sets its policy to Retain"
                                    .formatted(each.getKey().name(), file));
        }
        for (Binding binding : bindings()) {
            if (!binding.lost() && !Volumes.isRetained(binding.volume())) {
                String patch =
                        parts.add(
                                "patch",
                                Patches.json(Patches.retain(binding.volume(), Volumes.POLICY)));
                for (ObjectNode holder : binding.holders()) {
                    script.addIf(
                            holds(script, holder, TERMINATING), script.patchUnlessMissing(patch));
                }
            }
        }
        return script;
    }

    private List<Binding> bindings() {
        Lookup lookup = export.lookup();
        List<Binding> bindings = new ArrayList<>();
        for (Item item : export.items()) {
            ObjectNode claim = item.is(Item.CLAIMS) ? lookup.object(item) : null;
            ObjectNode volume = claim == null ? null : lookup.current(Volumes.key(claim, lookup));
            if (claim != null && volume != null) {
                bindings.add(new Binding(claim, volume, export.fate().isLost(item)));
            }
        }
        return bindings;
    }

    /** Copies whatever has the name of an exported object, because the apply overwrites it. */
    Script copy(List<Item> items) throws IOException {
        // CRDs are copied too, so that the step fails if the user may not read them.
        Set<ObjectNode> builtIn = new LinkedHashSet<>();
        Map<Served, List<ObjectNode>> custom = new LinkedHashMap<>();
        for (Item item : items) {
            ObjectNode name = Patches.empty(export.document(item).manifest());
            builtIn.add(item.isCustom() ? crd(item) : name);
            if (item.isCustom()) {
                custom.computeIfAbsent(
                                new Served(
                                        crd(item),
                                        Ref.text(name, "/apiVersion").replaceFirst("^.*/", "")),
                                _ -> new ArrayList<>())
                        .add(name);
            }
        }
        Script script = new Script(batch);
        String copy = parts.add("before", "");
        script.add(script.copy(parts.names(List.copyOf(builtIn)), copy));
        for (Map.Entry<Served, List<ObjectNode>> each : custom.entrySet()) {
            String served =
                    parts.add(
                            "template",
                            "{{range .spec.versions}}{{if and .served (eq .name %s)}}yes{{end}}{{end}}"
                                    .formatted(quoted(each.getKey().version())));
            script.addWhile(
                    script.prints(parts.names(List.of(each.getKey().crd())), served),
                    script.copy(parts.names(each.getValue()), copy));
        }
        export.notes()
                .add(
                        "the step save copies what would be overwritten to parts/*.before; to put a copy back, remove its resourceVersion and uid, and use `kubectl replace`");
        return script;
    }

    private record Served(ObjectNode crd, String version) {}

    private static ObjectNode crd(Item item) {
        return Patches.named(
                "apiextensions.k8s.io/v1", "CustomResourceDefinition", item.place().type());
    }

    /**
     * Waits for the end of the deletion. UIDs tell the old objects from those of an earlier run.
     */
    Script await() throws IOException {
        Script script = new Script(batch);
        Lookup lookup = export.lookup();
        for (Item item : export.awaited()) {
            if (lookup.containerKeys(item).stream().noneMatch(export.fate()::isDoomed)) {
                ObjectNode now = Objects.requireNonNull(lookup.current(item.key()));
                awaitDeletion(
                        script,
                        item.isCustom() ? export.document(item).manifest() : now,
                        "eq .metadata.uid " + quoted(Lookup.uid(now)));
            }
        }
        List<Binding> bindings = bindings();
        for (ObjectNode holder :
                bindings.stream()
                        .filter(binding -> !binding.lost())
                        .flatMap(binding -> binding.holders().stream())
                        .distinct()
                        .toList()) {
            awaitDeletion(script, holder, TERMINATING);
        }
        for (Binding binding : bindings) {
            awaitRelease(script, binding);
        }
        return script;
    }

    private void awaitDeletion(Script script, ObjectNode object, String test) throws IOException {
        script.await(holds(script, object, test), parts.names(List.of(object)), "delete");
    }

    /** The step prepare frees the PVs that the source knows to be retained, and this the others. */
    private void awaitRelease(Script script, Binding binding) throws IOException {
        ObjectNode volume = binding.volume();
        if (Volumes.isBound(volume)) {
            script.await(
                    script.isMissing(parts.names(List.of(binding.claim())))
                            + " && "
                            + holds(script, volume, binding.has(".status.phase", "Bound")),
                    parts.names(List.of(volume)),
                    "jsonpath=.status.phase=Released");
        }
        if (!Volumes.isRetained(volume)) {
            script.addWhile(
                    holds(script, volume, binding.has(".spec." + Volumes.POLICY, "Retain")),
                    free(script, volume));
        }
    }

    /** The condition that the cluster has an object, and that a Go template's test holds for it. */
    private String holds(Script script, ObjectNode object, String test) throws IOException {
        return script.prints(
                parts.names(List.of(object)),
                parts.add("template", "{{if %s}}yes{{end}}".formatted(test)));
    }

    /** The command that reserves a released PV for a new PVC with the old name. */
    String free(Script script, ObjectNode volume) throws IOException {
        String result = parts.add("patch", "");
        return script.render(
                        parts.names(List.of(volume)),
                        parts.add("template", Patches.free(volume)),
                        result)
                + " && "
                + script.patch(result);
    }

    /** Names a rescued PV in its PVC. That fails if a new, empty volume has come between them. */
    void bind(Script script, Export.Document claim) throws IOException {
        Item volume = export.retained().get(claim.item());
        ObjectNode rescued = volume == null ? null : export.rescue().patches().get(volume);
        if (rescued != null) {
            ObjectNode patch = Patches.empty(claim.manifest());
            patch.putObject("spec").set("volumeName", claim.stored().at("/spec/volumeName"));
            script.addIfExists(
                    parts.names(List.of(rescued)),
                    script.patch(parts.add("patch", Patches.json(patch))));
        }
    }

    private static String quoted(String text) {
        return Patches.literal(new StringNode(text));
    }
}
