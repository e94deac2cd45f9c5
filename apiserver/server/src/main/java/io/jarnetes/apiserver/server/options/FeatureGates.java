package io.jarnetes.apiserver.server.options;

import io.jarnetes.text.GoStrconv;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * {@code --feature-gates}. Gates that upstream knows are accepted, but have no effect. Unknown
 * gates, and changes to locked ones, are refused as upstream does.
 */
final class FeatureGates {

    private static final String COMPONENT = "kube";

    /**
     * @param locked whether it can't be changed from its default
     */
    private record Gate(boolean initial, boolean locked) {}

    private FeatureGates() {}

    /**
     * Adds the errors in these settings, each of the form {@code Gate=true} or {@code
     * kube:Gate=true}.
     */
    static void check(List<String> settings, List<String> errors) {
        if (settings.isEmpty()) {
            return;
        }
        Map<String, Gate> known = known();
        for (String setting : settings) {
            if (!setting.isEmpty()) {
                String error = complaint(setting.strip(), known);
                if (!error.isEmpty()) {
                    errors.add(error);
                }
            }
        }
    }

    private static Map<String, Gate> known() {
        Map<String, Gate> gates = new HashMap<>();
        for (String line : Lines.of("features.txt")) {
            List<String> words = List.of(line.split(" "));
            gates.put(
                    words.get(0), new Gate(words.get(1).equals("true"), words.contains("locked")));
        }
        return gates;
    }

    private static String complaint(String setting, Map<String, Gate> known) {
        int colon = setting.indexOf(':');
        String component = colon < 0 ? COMPONENT : setting.substring(0, colon).strip();
        if (!component.equals(COMPONENT)) {
            return "component not registered: " + component;
        }
        String[] pair = setting.substring(colon + 1).split("=", 2);
        String name = pair[0].strip();
        if (pair.length == 1) {
            return "missing bool value for " + name;
        }
        boolean on;
        try {
            on = GoStrconv.parseBool(pair[1].strip());
        } catch (IllegalArgumentException e) {
            return "invalid value of " + name + "=" + pair[1].strip() + ", err: " + e.getMessage();
        }
        Gate gate = known.get(name);
        if (gate == null) {
            return "unrecognized feature gate: " + name;
        }
        return gate.locked && gate.initial != on
                ? "cannot set feature gate %s to %s, feature is locked to %s"
                        .formatted(name, on, gate.initial)
                : "";
    }
}
