package io.jarnetes.tests.kubernetes.faults;

import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;

/** The trial's output, which a failure shows. Its times are those of the programs' logs. */
final class Timeline {

    private Timeline() {}

    static void note(String text) {
        LocalTime now = LocalTime.now(ZoneId.systemDefault()).truncatedTo(ChronoUnit.MILLIS);
        System.out.println(now + " " + text);
    }
}
