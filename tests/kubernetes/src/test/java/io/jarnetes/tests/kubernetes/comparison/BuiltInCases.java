package io.jarnetes.tests.kubernetes.comparison;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.tests.kubernetes.comparison.Write.Option;
import io.jarnetes.tests.kubernetes.comparison.Write.Verb;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import tools.jackson.databind.node.ObjectNode;

/** Makes the cases for built-in kinds. A case is a list of writes to one object. */
record BuiltInCases(List<Manifest> manifests, BuiltInMistakes mistakes, RandomValues random) {

    /**
     * The servers act on these objects: they call webhooks and other API servers, and change or
     * refuse later requests. So a mistake in one is only ever sent as a dry run.
     */
    private static final List<String> ACTED_ON =
            List.of(
                    "/admissionregistration.k8s.io/",
                    "/apiextensions.k8s.io/",
                    "/apiregistration.k8s.io/",
                    "/flowcontrol.apiserver.k8s.io/",
                    "/priorityclasses",
                    "/servicecidrs");

    /** One write with mistakes as a dry run, after the valid writes that it needs. */
    List<Write> single() {
        Manifest manifest = random.pick(manifests);
        if (!isStored(manifest) || random.chance(35)) {
            Verb verb = isStored(manifest) && random.chance(30) ? Verb.APPLY : Verb.CREATE;
            return List.of(write(verb, "", manifest, 1, true));
        }
        List<Write> writes = valid(manifest, random.pick(List.of(Verb.CREATE, Verb.APPLY)));
        writes.add(write(laterVerb(), subresource(manifest), manifest, 1, true));
        return writes;
    }

    /** The writes that store a manifest and its status. */
    static List<Write> valid(Manifest manifest, Verb verb) {
        List<Write> writes = new ArrayList<>();
        writes.add(new Write(verb, "", "one", Set.of(), part(manifest, ""), List.of()));
        if (manifest.object().has("status")
                && !Player.OWN_CONDITIONS.containsKey(manifest.kind())) {
            Manifest status = part(manifest, "status");
            writes.add(new Write(Verb.APPLY, "status", "one", Set.of(), status, List.of()));
        }
        return writes;
    }

    boolean hasSequences() {
        return manifests.stream().anyMatch(BuiltInCases::isInert);
    }

    /** Real writes by two managers, who may use other manifests and versions of the kind. */
    List<Write> sequence(int length) {
        Manifest first = random.pick(manifests.stream().filter(BuiltInCases::isInert).toList());
        List<Manifest> alike =
                manifests.stream().filter(each -> each.kind().equals(first.kind())).toList();
        List<Write> writes = valid(first, random.pick(List.of(Verb.CREATE, Verb.APPLY)));
        while (writes.size() < length) {
            Manifest manifest = random.chance(30) ? random.pick(alike) : first;
            Verb verb = random.chance(40) ? Verb.APPLY : laterVerb();
            writes.add(write(verb, subresource(manifest), manifest, 0, false));
        }
        return writes;
    }

    static boolean isStored(Manifest manifest) {
        return Manifest.resource(manifest.object()).isStored();
    }

    private static boolean isInert(Manifest manifest) {
        return isStored(manifest) && ACTED_ON.stream().noneMatch(manifest.path()::contains);
    }

    private Verb laterVerb() {
        return random.pick(List.copyOf(EnumSet.complementOf(EnumSet.of(Verb.CREATE))));
    }

    private String subresource(Manifest manifest) {
        if (manifest.subresources().isEmpty() || random.chance(60)) {
            return "";
        }
        return random.chance(60) ? "status" : random.pick(manifest.subresources());
    }

    /** The fields that belong in a write to this subresource, or to the object itself. */
    static Manifest part(Manifest manifest, String subresource) {
        ObjectNode object = manifest.object().deepCopy();
        if (isStatus(subresource)) {
            return manifest.with(manifest.identity().set("status", Trees.child(object, "status")));
        }
        if (!subresource.equals("ephemeralcontainers")
                && object.get("spec") instanceof ObjectNode spec) {
            spec.remove("ephemeralContainers");
        }
        return manifest.with(object.without("status"));
    }

    private static boolean isStatus(String subresource) {
        return subresource.equals("status") || subresource.equals("approval");
    }

    private Write write(Verb verb, String subresource, Manifest whole, int fewest, boolean dry) {

        boolean all = random.chance(10);
        Manifest manifest = all ? whole : part(whole, subresource);
        List<Mistake> made = new ArrayList<>();
        for (int i = random.chance(70) ? 1 : random.pick(List.of(fewest, 2)); i > 0; i--) {
            made.add(mistakes.next(random, manifest.object(), places(subresource, all)));
        }
        Set<Option> options = dry ? EnumSet.of(Option.DRY_RUN) : EnumSet.noneOf(Option.class);
        if (random.chance(60)) {
            options.add(Option.FORCE);
        }
        if (random.chance(35)) {
            options.add(Option.PROTOBUF);
        }
        String manager = verb == Verb.APPLY && random.chance(70) ? "one" : "two";
        return new Write(verb, subresource, manager, options, manifest, made);
    }

    /** Every kind has the same metadata, so it gets few of the mistakes. */
    private Predicate<String> places(String subresource, boolean all) {
        if (random.chance(8)) {
            return at -> at.startsWith("/metadata");
        }
        String part =
                switch (subresource) {
                    case "ephemeralcontainers" -> "/ephemeralContainers";
                    case "resize" -> "/resources";
                    default -> "";
                };
        return at -> !at.startsWith("/metadata") && (all || at.contains(part));
    }
}
