package io.jarnetes.base.compatibility;

import io.jarnetes.base.ResourceLines;
import io.jarnetes.base.flags.IgnoredFlags;
import io.jarnetes.text.GoStrconv;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks {@code --feature-gates}. No gate has an effect here, so each one that differs from its
 * default, in the emulated version or in ours, gets a warning.
 */
final class FeatureGates {
    /** These features follow the emulated version, because it hides their APIs. */
    private static final Set<String> EMULATED =
            Set.of("DynamicResourceAllocation", "MutatingAdmissionPolicy", "VolumeAttributesClass");

    /**
     * @param locked whether it can't be changed from its default
     * @param actual the value that Jarnetes follows
     */
    private record Gate(boolean initial, boolean locked, boolean actual) {}

    private final Map<String, Gate> known = new HashMap<>();
    private final Map<String, String> warnings = new LinkedHashMap<>();

    FeatureGates(EffectiveVersion version) {
        for (String line : ResourceLines.of(FeatureGates.class, "features.txt")) {
            String[] words = line.split(" ", -1);
            String state = words[1 + version.emulated() - EffectiveVersion.OLDEST];
            String actual = EMULATED.contains(words[0]) ? state : words[words.length - 1];
            known.put(
                    words[0],
                    new Gate(
                            state.startsWith("true"),
                            state.endsWith("!"),
                            actual.startsWith("true")));
        }
    }

    /**
     * Takes {@code Gate=true} or {@code kube:Gate=true}. The last value of a gate counts.
     *
     * @throws IllegalArgumentException with upstream's text
     */
    void set(String setting) {
        String[] pair = VersionFlags.withoutComponent(setting, ':').split("=", 2);
        String name = pair[0].strip();
        if (pair.length == 1) {
            throw new IllegalArgumentException("missing bool value for " + name);
        }
        boolean on = isOn(name, pair[1].strip());
        Gate gate = known.get(name);
        if (gate == null) {
            throw new IllegalArgumentException("unrecognized feature gate: " + name);
        }
        if (gate.locked && gate.initial != on) {
            throw new IllegalArgumentException(
                    "cannot set feature gate %s to %s, feature is locked to %s"
                            .formatted(name, on, gate.initial));
        }
        String warning = IgnoredFlags.warning(VersionFlags.GATES, name + "=" + on);
        if (gate.initial != gate.actual) {
            warnings.put(
                    name,
                    "%s: it stays %s, as in %s"
                            .formatted(warning, gate.actual, EffectiveVersion.DEFAULT.text()));
        } else if (on != gate.initial || name.equals("AllBeta")) {
            // Some beta gates are on and others off, so either value of AllBeta changes some.
            warnings.put(name, warning);
        } else {
            warnings.remove(name);
        }
    }

    private static boolean isOn(String name, String word) {
        try {
            return GoStrconv.parseBool(word);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "invalid value of %s=%s, err: %s".formatted(name, word, e.getMessage()), e);
        }
    }

    List<String> warnings() {
        return List.copyOf(warnings.values());
    }
}
