package io.jarnetes.apiserver.server.admission.podsecurity;

import io.jarnetes.apiserver.formats.errors.FieldErrors;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One standard at one version.
 *
 * @param minor of Kubernetes 1.x; {@link #LATEST} for the newest
 */
record Standard(Level level, int minor) {

    static final int LATEST = Integer.MAX_VALUE;

    static final Standard LOOSEST = new Standard(Level.PRIVILEGED, LATEST);

    private static final Pattern VERSION = Pattern.compile("v1\\.([0-9]|[1-9][0-9]{1,8})");

    /** From the loosest to the strictest. */
    enum Level {
        PRIVILEGED,
        BASELINE,
        RESTRICTED;

        /** Null for a word that isn't a level. */
        static @Nullable Level of(String label) {
            for (Level level : values()) {
                if (level.toString().equals(label)) {
                    return level;
                }
            }
            return null;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Returns a copy whose level and version are overridden by the settings, where they are set.
     *
     * @param key the level's key; the version's key is the same plus {@code -version}
     * @param otherwise replaces an invalid level; an invalid version counts as the latest
     * @param field makes the path of a key, for errors
     */
    Standard with(
            Map<String, String> settings,
            String key,
            Level otherwise,
            UnaryOperator<String> field,
            FieldErrors errors) {
        String levelText = settings.get(key);
        Level given = levelText == null ? level : Level.of(levelText);
        if (given == null) {
            errors.invalid(
                    field.apply(key), levelText, "must be one of privileged, baseline, restricted");
        }
        String versionText = settings.get(key + "-version");
        Integer version = versionText == null ? Integer.valueOf(minor) : version(versionText);
        if (version == null) {
            errors.invalid(
                    field.apply(key + "-version"), versionText, "must be \"latest\" or \"v1.x\"");
        }
        return new Standard(given == null ? otherwise : given, version == null ? LATEST : version);
    }

    /** Whether both allow the same; the version doesn't matter where everything is allowed. */
    boolean isEquivalent(Standard other) {
        return level == other.level && (level == Level.PRIVILEGED || minor == other.minor);
    }

    /** Null for text that is neither {@code latest} nor {@code v1.x}. */
    static @Nullable Integer version(String label) {
        if (label.equals("latest")) {
            return LATEST;
        }
        Matcher version = VERSION.matcher(label);
        return version.matches() ? Integer.valueOf(version.group(1)) : null;
    }

    /** As messages name it: {@code restricted:latest}. */
    @Override
    public String toString() {
        return level + ":" + (minor == LATEST ? "latest" : "v1." + minor);
    }
}
