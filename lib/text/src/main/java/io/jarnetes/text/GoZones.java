package io.jarnetes.text;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.zone.ZoneRulesProvider;
import java.util.Map;

/** The names of time zones that Go's {@code time.LoadLocation} knows: those of the tz database. */
public final class GoZones {

    /** Java leaves these names out of its copy of the database. */
    private static final Map<String, String> LEFT_OUT =
            Map.of(
                    "EST", "America/Panama",
                    "MST", "America/Phoenix",
                    "HST", "Pacific/Honolulu",
                    "ROC", "Asia/Taipei",
                    "GMT+0", "UTC",
                    "GMT-0", "UTC",
                    "Factory", "UTC");

    private GoZones() {}

    /** False for the offsets that {@link #of} also takes, such as Z, +02 and UTC+2. */
    public static boolean isName(String name) {
        return LEFT_OUT.containsKey(name) || ZoneRulesProvider.getAvailableZoneIds().contains(name);
    }

    /**
     * @throws DateTimeException if this is neither a name nor an offset
     */
    public static ZoneId of(String name) {
        return ZoneId.of(name, LEFT_OUT);
    }
}
