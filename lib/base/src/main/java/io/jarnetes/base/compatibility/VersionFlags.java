package io.jarnetes.base.compatibility;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.text.GoQuote;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The flags for versions and feature gates, which all three Kubernetes programs have. */
public final class VersionFlags {

    public static final String EMULATED = "emulated-version";
    public static final String MIN_COMPATIBILITY = "min-compatibility-version";
    public static final String GATES = "feature-gates";

    /** Upstream allows a "v" and a suffix. */
    private static final String VERSION = "v?(\\d{1,4})\\.(\\d{1,4})((?:\\.\\d++)*+)(?:[^.\\d].*)?";

    /**
     * The API behind a gate. Here only {@code --runtime-config} and the emulated version switch it.
     *
     * @param resource its plural
     * @param setting the value of {@code --runtime-config} that inverts {@code served}
     * @param limit what upstream's gate does besides serving the API, and we don't; or empty
     */
    public record GatedApi(String resource, boolean served, String setting, String limit) {}

    private record Version(int major, int minor) {
        boolean isBetween(int first, int last) {
            return major == 1 && minor >= first && minor <= last;
        }

        String text() {
            return major + "." + minor;
        }
    }

    private final Flag<List<String>> emulated;
    private final Flag<List<String>> minCompatibility;
    private final Flag<List<String>> gates;

    public VersionFlags(Flags flags) {
        emulated = flags.stringArray(EMULATED, List.of(), "");
        minCompatibility = flags.stringArray(MIN_COMPATIBILITY, List.of(), "");
        gates = flags.stringArray(GATES, List.of(), "");
    }

    /**
     * @throws IllegalArgumentException with upstream's text
     */
    public EffectiveVersion version() {
        int oldest = EffectiveVersion.OLDEST;
        int newest = EffectiveVersion.NEWEST;
        Version chosen = version(emulated, newest);
        if (!chosen.isBetween(oldest, newest)) {
            throw new IllegalArgumentException(
                    "emulation version %s is not between [1.%s, 1.%s.0]"
                            .formatted(chosen.text(), oldest, newest));
        }
        Version least = version(minCompatibility, chosen.minor - 1);
        // Upstream stops at its oldest emulated version, but a real 1.33 is compatible with 1.32.
        if (!least.isBetween(oldest - 1, chosen.minor)) {
            throw new IllegalArgumentException(
                    "minCompatibilityVersion version %s is not between [1.%s, %s]"
                            .formatted(least.text(), oldest - 1, chosen.text()));
        }
        return new EffectiveVersion(chosen.minor, least.minor);
    }

    /**
     * @param apis by the name of their gate; empty for a program that serves none
     * @return warnings about gates without effect
     * @throws IllegalArgumentException if upstream refuses a gate, or it asks for other behaviour
     */
    public List<String> checkGates(Supplier<Map<String, GatedApi>> apis) {
        return gates.changed()
                ? new FeatureGates(version(), items(gates)).check(apis.get())
                : List.of();
    }

    private static Version version(Flag<List<String>> flag, int usual) {
        List<Version> given = items(flag).stream().map(VersionFlags::parse).toList();
        if (given.size() > 1) {
            throw new IllegalArgumentException(
                    "duplicate version flag, kube=%s and kube=%s"
                            .formatted(given.get(0).text(), given.get(1).text()));
        }
        return given.isEmpty() ? new Version(1, usual) : given.getFirst();
    }

    private static Version parse(String item) {
        String text = withoutComponent(item, '=');
        Matcher parts = Pattern.compile(VERSION).matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "could not parse " + GoQuote.of(text) + " as version");
        }
        Version version =
                new Version(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)));
        if (!parts.group(3).matches("[.0]*")) {
            throw new IllegalArgumentException(
                    "patch version not allowed, got: kube=" + version.text() + parts.group(3));
        }
        return version;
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
