package io.jarnetes.base.output;

import java.util.Collection;
import java.util.Comparator;

/** Finds the word that was probably meant by a mistyped one. */
public final class Suggestion {

    /** The longest word in which only one letter may be wrong; in longer ones, two may be. */
    private static final int SHORT_LENGTH = 4;

    private Suggestion() {}

    /** {@code "; did you mean WORD?"}, or nothing if no known word is close. */
    public static String of(String typed, Collection<String> known) {
        int allowed = typed.replaceFirst("^-+", "").length() <= SHORT_LENGTH ? 1 : 2;
        return known.stream()
                .filter(word -> distance(typed, word) <= allowed)
                .min(Comparator.comparingInt(word -> distance(typed, word)))
                .map(word -> "; did you mean " + word + "?")
                .orElse("");
    }

    /**
     * The number of letters to insert, delete, replace or swap with their neighbour to turn one
     * word into the other.
     */
    public static int distance(String a, String b) {
        int[][] cost = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                if (i == 0 || j == 0) {
                    cost[i][j] = i + j;
                    continue;
                }
                int replace = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
                cost[i][j] =
                        Math.min(
                                Math.min(cost[i - 1][j], cost[i][j - 1]) + 1,
                                cost[i - 1][j - 1] + replace);
                if (i > 1
                        && j > 1
                        && a.charAt(i - 1) == b.charAt(j - 2)
                        && a.charAt(i - 2) == b.charAt(j - 1)) {
                    cost[i][j] = Math.min(cost[i][j], cost[i - 2][j - 2] + 1);
                }
            }
        }
        return cost[a.length()][b.length()];
    }
}
