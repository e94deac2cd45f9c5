package io.jarnetes.cluster.workers;

import io.jarnetes.cluster.spec.WorkerOptions;
import io.jarnetes.cluster.text.UserException;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** What {@code up --addons} adds to a cluster with real workers. */
public enum Addon {
    METRICS_SERVER,
    NETWORK_POLICY,
    INGRESS,
    LOAD_BALANCER;

    /** The name in the flag. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * Reads names and {@code all}, and adds what the named add-ons need. Unless one word is {@code
     * none}, NetworkPolicies are enforced too.
     *
     * @throws UserException for any other word
     */
    public static Set<Addon> parse(List<String> words) {
        Set<Addon> found = named(words);
        if (!hasNone(words)) {
            found.add(NETWORK_POLICY);
        }
        return found;
    }

    /** The words in the form that a cluster keeps; empty if they choose nothing. */
    public static List<String> names(List<String> words) {
        Stream<String> none = hasNone(words) ? Stream.of(WorkerOptions.NO_ADDON) : Stream.empty();
        return Stream.concat(none, named(words).stream().map(Addon::text)).toList();
    }

    private static boolean hasNone(List<String> words) {
        return words.stream().map(String::strip).anyMatch(WorkerOptions.NO_ADDON::equals);
    }

    private static Set<Addon> named(List<String> words) {
        Set<Addon> found = EnumSet.noneOf(Addon.class);
        for (String word : words) {
            switch (word.strip()) {
                case "", WorkerOptions.NO_ADDON -> {}
                case "all" -> found.addAll(List.of(values()));
                default -> found.add(named(word.strip()));
            }
        }
        if (found.contains(INGRESS)) {
            found.add(LOAD_BALANCER);
        }
        return found;
    }

    private static Addon named(String word) {
        for (Addon addon : values()) {
            if (addon.text().equals(word)) {
                return addon;
            }
        }
        throw new UserException("--addons %s: choose from %s".formatted(word, choices()));
    }

    public static String choices() {
        return String.join(", ", Stream.of(values()).map(Addon::text).toList()) + ", all or none";
    }
}
