package io.jarnetes.kubemodel;

import tools.jackson.databind.JsonNode;

/** Fields that hold a number or a percentage of some total, such as maxUnavailable. */
public final class IntOrPercent {

    private IntOrPercent() {}

    /** The number there, with a percentage rounded up; {@code otherwise} where nothing is set. */
    public static int roundedUp(JsonNode value, int total, int otherwise) {
        String text = Trees.text(value);
        return text.endsWith("%")
                ? saturated(Math.ceilDiv(percent(text) * total, 100L))
                : value.asInt(otherwise);
    }

    /** The number there, with a percentage rounded down; {@code otherwise} where nothing is set. */
    public static int roundedDown(JsonNode value, int total, int otherwise) {
        String text = Trees.text(value);
        return text.endsWith("%")
                ? saturated(Math.floorDiv(percent(text) * total, 100L))
                : value.asInt(otherwise);
    }

    /** Whether a text is a percentage above 100, with any number of digits. */
    public static boolean exceedsAll(String text) {
        return text.matches("[0-9]+%") && !text.matches("0*(100|[0-9]{1,2})%");
    }

    private static long percent(String text) {
        return Long.parseLong(text.substring(0, text.length() - 1));
    }

    private static int saturated(long number) {
        return Math.clamp(number, Integer.MIN_VALUE, Integer.MAX_VALUE);
    }
}
