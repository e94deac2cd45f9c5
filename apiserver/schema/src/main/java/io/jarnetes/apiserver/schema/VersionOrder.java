package io.jarnetes.apiserver.schema;

import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sorts the versions of an API group by preference: {@code v10, v2, v1, v11beta2, v10beta3,
 * v3beta1, v12alpha1, foo1, foo10}. Those that don't look like Kubernetes' own come last, in
 * alphabetical order.
 */
public final class VersionOrder {

    private static final Pattern KUBERNETES =
            Pattern.compile("v(\\d{1,9})(?:(alpha|beta)(\\d{1,9}))?");

    /**
     * @param level 3 for stable versions, 2 for beta, 1 for alpha, 0 for names of another form
     */
    private record Rank(int level, int major, int minor, String name) {

        static Rank of(String version) {
            Matcher matcher = KUBERNETES.matcher(version);
            if (!matcher.matches()) {
                return new Rank(0, 0, 0, version);
            }
            int major = Integer.parseInt(matcher.group(1));
            return matcher.group(2) == null
                    ? new Rank(3, major, 0, version)
                    : new Rank(
                            matcher.group(2).equals("beta") ? 2 : 1,
                            major,
                            Integer.parseInt(matcher.group(3)),
                            version);
        }
    }

    public static final Comparator<String> PREFERRED_FIRST =
            Comparator.comparing(
                    Rank::of,
                    Comparator.comparingInt(Rank::level)
                            .thenComparingInt(Rank::major)
                            .thenComparingInt(Rank::minor)
                            .reversed()
                            .thenComparing(Rank::name));

    private VersionOrder() {}
}
