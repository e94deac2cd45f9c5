package io.jarnetes.backup.export;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Recognizes the objects that Helm, Argo CD or werf create only for a certain event. */
final class Hooks {
    private static final List<String> ANNOTATIONS =
            List.of("helm.sh/hook", "argocd.argoproj.io/hook", "werf.io/deploy-on");
    private static final Pattern DEPLOYMENT = Pattern.compile(".*(install|upgrade|sync)");
    private static final Pattern OTHER = Pattern.compile(".*(delete|rollback)|syncfail|test.*");

    private Hooks() {}

    /** The Jobs and Pods that a hook controls, such as a Workflow's, would do its work again. */
    static boolean isForAnotherEvent(Item item, ObjectNode object, Lookup lookup) {
        Set<String> visited = new HashSet<>();
        ObjectNode each = object;
        while (each != null && visited.add(Lookup.uid(each))) {
            if (isMarked(item, each)) {
                return true;
            }
            JsonNode controller = item.runsOnce() ? Generated.controller(each) : null;
            each = controller == null ? null : lookup.owner(item, controller);
        }
        return false;
    }

    /** A workload may need a Secret or an account that is also a hook of the installation. */
    private static boolean isMarked(Item item, ObjectNode object) {
        List<String> events =
                ANNOTATIONS.stream()
                        .map(name -> object.at("/metadata/annotations").path(name).asString(""))
                        .flatMap(list -> Stream.of(list.toLowerCase(Locale.ROOT).split(",", -1)))
                        .map(String::strip)
                        .toList();
        return events.stream().anyMatch(OTHER.asMatchPredicate())
                && (item.runsOnce() || events.stream().noneMatch(DEPLOYMENT.asMatchPredicate()));
    }
}
