package io.jarnetes.text;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** Sizes as dustin/go-humanize writes them: {@code 25 kB}, {@code 1.3 MB}. */
public final class Humanize {
    private static final String[] UNITS = {"B", "kB", "MB", "GB", "TB", "PB", "EB"};
    private static final double BASE = 1000;

    private Humanize() {}

    public static String bytes(long size) {
        if (size < 10) {
            return size + " B";
        }
        int exponent = (int) Math.floor(Math.log((double) size) / Math.log(BASE));
        double value = Math.floor(size / Math.pow(BASE, exponent) * 10 + 0.5) / 10;
        // Round like Go's printing: halves go to the even neighbour, so 92.5 becomes 92.
        return new BigDecimal(value).setScale(value < 10 ? 1 : 0, RoundingMode.HALF_EVEN)
                + " "
                + UNITS[exponent];
    }
}
