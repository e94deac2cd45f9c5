package io.jarnetes.cluster.staticpods;

import java.util.List;
import java.util.function.Consumer;

/** Reports a problem when a poll first finds it, and again only if it went away in between. */
final class Problems {

    private final Consumer<String> notices;
    private List<String> known = List.of();

    Problems(Consumer<String> notices) {
        this.notices = notices;
    }

    /** Takes all the problems that one poll has found. */
    void found(List<String> current) {
        current.stream().filter(text -> !known.contains(text)).forEach(notices);
        known = current;
    }
}
