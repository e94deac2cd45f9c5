package io.jarnetes.apiserver.server.lab;

import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.Optional;

/** Helps whoever uses a name that nodes have in courses, but not here. */
final class CourseNodes {

    private static final int MAX_NODES = 5;

    private CourseNodes() {}

    static Optional<String> hint(Listers listers, String name) {
        if (!name.matches("node0\\d|master|controlplane")) {
            return Optional.empty();
        }
        List<String> names =
                listers.list("", "nodes", "").stream().map(Trees::name).sorted().toList();
        String first = String.join(", ", names.subList(0, Math.min(names.size(), MAX_NODES)));
        return Optional.of(
                        "the nodes here are " + first + (names.size() > MAX_NODES ? ", ..." : ""))
                .filter(_ -> !names.isEmpty() && !names.contains(name));
    }
}
