package io.jarnetes.challenges.goals;

import io.jarnetes.challenges.format.Entry;
import io.jarnetes.kubemodel.Quantity;
import java.util.Optional;

/** The range that {@code equals}, {@code at-least} and {@code at-most} give. */
record Bounds(Optional<Quantity> least, Optional<Quantity> most) {

    static Bounds parse(Entry entry) {
        if (entry.has("equals") == (entry.has("at-least") || entry.has("at-most"))) {
            throw entry.mistake(
                    entry.key() + " needs either equals, or one or both of at-least and at-most");
        }
        Bounds bounds = new Bounds(limit(entry, "at-least"), limit(entry, "at-most"));
        if (!bounds.least().map(bounds::contains).orElse(true)) {
            throw entry.mistake("at-least is greater than at-most");
        }
        return bounds;
    }

    private static Optional<Quantity> limit(Entry entry, String key) {
        return entry.find(key)
                .or(() -> entry.find("equals"))
                .map(limit ->
                        quantity(limit.text())
                                .orElseThrow(() ->
                                        limit.mistake(
                                                limit.key()
                                                        + " must be a number, such as 3 or 64Mi")));
    }

    static Optional<Quantity> quantity(String text) {
        try {
            return Optional.of(Quantity.parse(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    boolean contains(long number) {
        return contains(Quantity.of(number));
    }

    boolean contains(Quantity number) {
        return number.compareTo(least.orElse(number)) >= 0
                && number.compareTo(most.orElse(number)) <= 0;
    }
}
