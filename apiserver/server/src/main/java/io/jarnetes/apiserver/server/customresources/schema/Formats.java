package io.jarnetes.apiserver.server.customresources.schema;

import io.jarnetes.apiserver.server.formats.StringFormats;

/** The formats that custom resources' strings may have; others are ignored, as upstream does. */
final class Formats {
    private Formats() {}

    static boolean holds(String format, String text) {
        return StringFormats.holds(format, text);
    }
}
