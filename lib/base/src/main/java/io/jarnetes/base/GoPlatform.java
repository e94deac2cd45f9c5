package io.jarnetes.base;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Locale;

/** The platform by Go's names, which upstream's programs print and scripts look for. */
public final class GoPlatform {

    private GoPlatform() {}

    /** Such as {@code linux/arm64}. */
    public static String name() {
        return name(System.getProperty("os.name", ""), System.getProperty("os.arch", ""));
    }

    static String name(String system, String machine) {
        String os = system.startsWith("Mac") ? "darwin" : system.toLowerCase(Locale.ROOT);
        String arch =
                switch (machine) {
                    case "aarch64" -> "arm64";
                    case "x86_64" -> "amd64";
                    default -> machine;
                };
        return os + "/" + arch;
    }

    /** The name of this machine; localhost if it doesn't resolve. */
    public static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "localhost";
        }
    }
}
