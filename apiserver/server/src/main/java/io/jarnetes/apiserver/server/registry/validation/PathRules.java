package io.jarnetes.apiserver.server.registry.validation;

import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.ArrayList;
import java.util.List;

/** The rules for paths of files. Each returns upstream's errors, like {@link NameRules}. */
public final class PathRules {

    private PathRules() {}

    public static List<String> noBacksteps(String path) {
        return ("/" + path + "/").contains("/../") ? List.of("must not contain '..'") : List.of();
    }

    /** A path below another directory: relative and without {@code ..}. */
    public static List<String> descending(String path) {
        List<String> errors = new ArrayList<>(noBacksteps(path));
        if (path.startsWith("/")) {
            errors.addFirst("must be a relative path");
        }
        return errors;
    }

    /** A file in a volume. The kubelet's own files there have names that start with two dots. */
    public static List<String> inVolume(String path) {
        List<String> errors = new ArrayList<>(descending(path));
        if (path.startsWith("..") && !path.startsWith("../")) {
            errors.add("must not start with '..'");
        }
        return errors;
    }
}
