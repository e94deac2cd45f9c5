package io.jarnetes.apiserver.server.readonly;

import io.jarnetes.text.GoQuote;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Counts the keys that can't be shown in full, by resource and cause. For any thread. */
final class Problems {
    /** Causes quote the names of encryption keys, so there could be any number of them. */
    private static final int MAX_SENTENCES = 100;

    /** By the sentence's end, which follows the count. */
    private final Map<String, TreeSet<String>> keys = new TreeMap<>();

    private final Map<String, Integer> reported = new HashMap<>();

    private @Nullable String firstLeftOut;

    /**
     * @param cause follows a colon, and has no control characters
     */
    synchronized void leftOut(String resource, String key, String cause) {
        if (firstLeftOut == null) {
            firstLeftOut = GoQuote.of(key) + " can't be shown: " + cause;
        }
        add(resource + " can't be shown: " + cause, key);
    }

    /** The first key that was left out, with its cause. */
    synchronized Optional<String> firstLeftOut() {
        return Optional.ofNullable(firstLeftOut);
    }

    void incomplete(String resource, String key) {
        add(
                resource
                        + " shown without unknown fields, which another version of Kubernetes has written",
                key);
    }

    void marked(String resource, String key, List<String> marks) {
        marks.forEach(mark -> add("salvaged %s marked \"%s\"".formatted(resource, mark), key));
    }

    private synchronized void add(String what, String key) {
        boolean fits = keys.containsKey(what) || keys.size() < MAX_SENTENCES;
        keys.computeIfAbsent(
                        fits ? what : "further keys can't be shown in full", _ -> new TreeSet<>())
                .add(key);
    }

    synchronized void addTo(Problems all) {
        keys.forEach((what, found) -> found.forEach(key -> all.add(what, key)));
    }

    /** One sentence for each count that has grown since the last call. */
    synchronized List<String> takeNew() {
        List<String> sentences = new ArrayList<>();
        keys.forEach((what, found) -> {
            if (reported.getOrDefault(what, 0) < found.size()) {
                reported.put(what, found.size());
                sentences.add(
                        "%d %s (%s%s)"
                                .formatted(
                                        found.size(),
                                        what,
                                        found.size() == 1 ? "" : "such as ",
                                        GoQuote.of(found.first())));
            }
        });
        return sentences;
    }
}
