package io.jarnetes.base;

import io.jarnetes.os.Platform;

/** The platform by Go's names, which upstream's programs print and scripts look for. */
public final class GoPlatform {

    private GoPlatform() {}

    /** Such as {@code linux/arm64}. */
    public static String name() {
        return name(Platform.current(), System.getProperty("os.arch", ""));
    }

    static String name(Platform platform, String machine) {

        String arch =
                switch (machine) {
                    case "aarch64" -> "arm64";
                    case "x86_64" -> "amd64";
                    default -> machine;
                };
        return platform.name() + "/" + arch;
    }
}
