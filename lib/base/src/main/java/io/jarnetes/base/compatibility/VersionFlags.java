package io.jarnetes.base.compatibility;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.base.flags.IgnoredFlags;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The flags for versions and feature gates, which all three Kubernetes programs have. A version
 * that upstream would refuse only gets a warning, because earlier releases accepted any value.
 */
public final class VersionFlags {

    public static final String EMULATED = "emulated-version";
    public static final String MIN_COMPATIBILITY = "min-compatibility-version";
    public static final String GATES = "feature-gates";

    /** Upstream allows a "v" and a suffix, but no patch version other than 0. */
    private static final String VERSION = "v?1\\.(\\d{1,4})(?:\\.0+)*+(?:[^.\\d].*)?";

    /**
     * @param warnings about values without effect
     * @param gateErrors in upstream's words
     */
    public record Result(
            EffectiveVersion version, List<String> warnings, List<String> gateErrors) {}

    private final Flag<List<String>> emulated;
    private final Flag<List<String>> minCompatibility;
    private final Flag<List<String>> gates;

    public VersionFlags(Flags flags) {
        emulated = flags.stringArray(EMULATED, List.of(), "");
        minCompatibility = flags.stringArray(MIN_COMPATIBILITY, List.of(), "");
        gates = flags.stringArray(GATES, List.of(), "");
    }

    public Result read() {
        List<String> warnings = new ArrayList<>();
        List<String> errors = new ArrayList<>();
        int newest = EffectiveVersion.NEWEST;
        int minor = minor(emulated, EffectiveVersion.OLDEST, newest, newest, warnings);
        // Upstream's 1.36 doesn't go below 1.33 here, but a real 1.33 is compatible with 1.32.
        int least =
                minor(minCompatibility, EffectiveVersion.OLDEST - 1, minor, minor - 1, warnings);
        EffectiveVersion version = new EffectiveVersion(minor, least);
        if (gates.changed()) {
            FeatureGates checked = new FeatureGates(version);
            for (String setting : items(gates)) {
                try {
                    checked.set(setting);
                } catch (IllegalArgumentException e) {
                    errors.add(String.valueOf(e.getMessage()));
                }
            }
            warnings.addAll(checked.warnings());
        }
        return new Result(version, warnings, errors);
    }

    /** The last valid value of a flag. */
    private static int minor(
            Flag<List<String>> flag, int first, int last, int usual, List<String> warnings) {
        int chosen = 0;
        List<String> ignored = new ArrayList<>();
        for (String item : items(flag).reversed()) {
            try {
                int minor = parse(item, first, last);
                if (chosen == 0) {
                    chosen = minor;
                } else if (chosen != minor) {
                    ignored.add(
                            IgnoredFlags.warning(flag.name(), item) + ": the last value counts");
                }
            } catch (IllegalArgumentException e) {
                ignored.add(IgnoredFlags.warning(flag.name(), item) + ": " + e.getMessage());
            }
        }
        int used = chosen == 0 ? usual : chosen;
        ignored.forEach(warning -> warnings.add(warning + "; using 1." + used));
        return used;
    }

    private static int parse(String item, int first, int last) {
        Matcher parts = Pattern.compile(VERSION).matcher(withoutComponent(item, '='));
        int minor = parts.matches() ? Integer.parseInt(parts.group(1)) : 0;
        if (minor < first || minor > last) {
            throw new IllegalArgumentException(
                    "it must be from 1." + first + " to 1." + last + ", without a patch version");
        }
        return minor;
    }

    /** Upstream reads lists as CSV, so items may be quoted. */
    private static List<String> items(Flag<List<String>> flag) {
        List<String> items = new ArrayList<>();
        for (String item : String.join(",", flag.get()).replace("\"", "").split(",", -1)) {
            if (!item.isBlank()) {
                items.add(item.strip());
            }
        }
        return items;
    }

    static String withoutComponent(String item, char separator) {
        int at = item.indexOf(separator);
        if (at >= 0 && !item.substring(0, at).strip().equals("kube")) {
            throw new IllegalArgumentException(
                    "component not registered: " + item.substring(0, at).strip());
        }
        return item.substring(at + 1).strip();
    }
}
