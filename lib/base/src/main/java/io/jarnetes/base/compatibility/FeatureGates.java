package io.jarnetes.base.compatibility;

import io.jarnetes.base.ResourceLines;
import io.jarnetes.base.flags.IgnoredFlags;
import io.jarnetes.base.flags.MissingFlags;
import io.jarnetes.text.GoStrconv;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks {@code --feature-gates}. No gate changes anything here, so a value is accepted only if it
 * describes what Jarnetes does anyway, or if the gate only tunes.
 */
final class FeatureGates {

    /**
     * @param exists whether the emulated version has the gate
     * @param initial the default in the emulated version
     * @param locked whether it can't be changed from that default
     * @param actual the value that Jarnetes follows
     * @param harmless whether the other value is accepted too
     */
    private record Gate(
            boolean exists, boolean initial, boolean locked, boolean actual, boolean harmless) {}

    private final Map<String, Gate> known = new HashMap<>();
    private final Map<String, Boolean> given = new LinkedHashMap<>();

    /**
     * @param settings each as {@code Gate=true} or {@code kube:Gate=true}; a gate's last value
     *     counts
     * @throws IllegalArgumentException with upstream's text
     */
    FeatureGates(EffectiveVersion version, List<String> settings) {
        for (String line : ResourceLines.of(FeatureGates.class, "features.txt")) {
            String[] words = line.split(" ", -1);
            String state = words[1 + version.emulated() - EffectiveVersion.OLDEST];
            String newest = words[1 + EffectiveVersion.NEWEST - EffectiveVersion.OLDEST];
            known.put(
                    words[0],
                    new Gate(
                            !state.equals("-"),
                            state.startsWith("true"),
                            state.endsWith("!"),
                            newest.startsWith("true") && !line.endsWith(" missing"),
                            line.endsWith(" any")));
        }
        settings.forEach(this::set);
        given.forEach((name, on) -> {
            Gate gate = gate(name);
            if (!gate.exists) {
                throw new IllegalArgumentException(
                        "cannot set feature gate %s to %s, feature is PreAlpha at emulated version %s, min compatibility version 1.%s"
                                .formatted(name, on, version.text(), version.minCompatibility()));
            }
            if (gate.locked && gate.initial != on) {
                throw new IllegalArgumentException(
                        "cannot set feature gate %s to %s, feature is locked to %s"
                                .formatted(name, on, gate.initial));
            }
        });
    }

    private Gate gate(String name) {
        Gate gate = known.get(name);
        if (gate == null) {
            throw new IllegalArgumentException("unrecognized feature gate: " + name);
        }
        return gate;
    }

    private void set(String setting) {
        String[] pair = VersionFlags.withoutComponent(setting, ':').split("=", 2);
        String name = pair[0].strip();
        if (pair.length == 1) {
            throw new IllegalArgumentException("missing bool value for " + name);
        }
        String word = pair[1].strip();
        try {
            given.put(name, GoStrconv.parseBool(word));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "invalid value of %s=%s, err: %s".formatted(name, word, e.getMessage()), e);
        }
    }

    /** See {@link VersionFlags#checkGates}. */
    List<String> check(Map<String, VersionFlags.GatedApi> apis) {
        List<String> warnings = new ArrayList<>();
        given.forEach((name, on) -> {
            Gate gate = gate(name);
            VersionFlags.GatedApi api = apis.get(name);
            if (api != null) {
                checkApi(name, on, api);
            } else if (name.equals("AllBeta") || (name.equals("AllAlpha") && on)) {
                // Some beta gates are on and others off, so either value of AllBeta changes some.
                throw refusal(name, on, "its features can't be switched");
            } else if (on != gate.actual && gate.harmless) {
                warnings.add(IgnoredFlags.warning(VersionFlags.GATES, name + "=" + on));
            } else if (on != gate.actual) {
                throw refusal(name, on, on ? "it lacks this feature" : "this feature is always on");
            }
        });
        return warnings;
    }

    private void checkApi(String name, boolean on, VersionFlags.GatedApi api) {
        if (on && !api.limit().isEmpty()) {
            throw refusal(
                    name,
                    on,
                    "--runtime-config alone serves %s, but %s"
                            .formatted(api.resource(), api.limit()));
        }
        if (on != api.served() && !(on && gate(name).actual)) {
            throw new IllegalArgumentException(
                    "--%s=%s=%s doesn't switch %s %s in Jarnetes; add --runtime-config=%s, or remove the gate"
                            .formatted(
                                    VersionFlags.GATES,
                                    name,
                                    on,
                                    api.resource(),
                                    on ? "on" : "off",
                                    api.setting()));
        }
    }

    private static IllegalArgumentException refusal(String name, boolean on, String reason) {
        return new IllegalArgumentException(
                MissingFlags.refusal(VersionFlags.GATES, name + "=" + on, reason));
    }
}
