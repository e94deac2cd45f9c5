package io.jarnetes.etcd.storage.membership;

/** Reads version numbers. */
public final class VersionNumbers {
    private VersionNumbers() {}

    /** The second number of "3.6.14"; -1 if there is none. */
    public static int minor(String version) {
        String[] parts = version.split("\\.", -1);
        try {
            return parts.length < 2 ? -1 : Integer.parseInt(parts[1]);
        } catch (NumberFormatException e) {
            return -1;
        }
    }
}
