package io.jarnetes.cluster.workers;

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
     * Reads names, {@code all} or {@code none}, and adds what the named add-ons need.
     *
     * @throws UserException for any other word
     */
    public static Set<Addon> parse(List<String> words) {
        Set<Addon> found = EnumSet.noneOf(Addon.class);
        for (String word : words) {
            switch (word.strip()) {
                case "", "none" -> {}
                case "all" -> found.addAll(List.of(values()));
                default -> found.add(named(word.strip()));
            }
        }
        if (found.contains(INGRESS)) {
            found.add(LOAD_BALANCER);
        }
        return found;
    }

    /** The names of what {@link #parse} finds. */
    public static List<String> names(List<String> words) {
        return parse(words).stream().map(Addon::text).toList();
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
