package io.jarnetes.apiserver.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.text.GoIp;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Host names, networks and hardware addresses. */
final class NetworkFormats {
    private static final int MAX_NAME_BYTES = 255;
    private static final int MAX_LABEL_BYTES = 63;
    private static final String SIGN = "[0-9\\p{S}\\p{L}]";

    /** In a name without dots, upstream allows a hyphen only as the second character. */
    private static final Pattern ONLY_LABEL = Pattern.compile(SIGN + "-?" + SIGN + "*");

    private static final Pattern LABEL = Pattern.compile("(?!-)[-" + SIGN + "]+(?<!-)");
    private static final Pattern LAST_LABEL = Pattern.compile("\\p{L}{2,}");
    private static final Pattern CIDR = Pattern.compile("([^/]*)/0*([0-9]{1,3})");
    private static final Pattern MAC =
            Pattern.compile("xx(:xx)++|xx(-xx)++|x{4}(\\.x{4})++|x++".replace("x", "\\p{XDigit}"));

    private NetworkFormats() {}

    static boolean isHostname(String text) {
        if (text.getBytes(UTF_8).length > MAX_NAME_BYTES) {
            return false;
        }
        String[] labels = text.split("\\.", -1);
        Pattern last = labels.length == 1 ? ONLY_LABEL : LAST_LABEL;
        for (int i = 0; i < labels.length; i++) {
            Pattern form = i == labels.length - 1 ? last : LABEL;
            if (labels[i].getBytes(UTF_8).length > MAX_LABEL_BYTES
                    || !form.matcher(labels[i]).matches()) {
                return false;
            }
        }
        return true;
    }

    static boolean isCidr(String text) {
        Matcher parts = CIDR.matcher(text);
        byte[] address = parts.matches() ? GoIp.sloppy(parts.group(1)) : null;
        return address != null && Integer.parseInt(parts.group(2)) <= address.length * Byte.SIZE;
    }

    /** EUI-48, EUI-64, or the 20 bytes of InfiniBand. */
    static boolean isMac(String text) {
        long digits = text.chars().filter(HexFormat::isHexDigit).count();
        return (digits == 12 || digits == 16 || digits == 40) && MAC.matcher(text).matches();
    }
}
