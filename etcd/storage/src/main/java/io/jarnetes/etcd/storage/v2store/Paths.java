package io.jarnetes.etcd.storage.v2store;

import io.jarnetes.text.GoPath;

/** Paths of the store, cleaned as Go's path.Clean does. */
final class Paths {
    private Paths() {}

    static String child(String directory, String name) {
        return directory.equals("/") ? "/" + name : directory + "/" + name;
    }

    static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Whether a change at {@code key} is hidden from a recursive watcher of {@code watched}. */
    static boolean isHidden(String watched, String key) {
        // A watcher of something below the key must learn that the directory was removed.
        return watched.length() <= key.length()
                && GoPath.clean(key.substring(watched.length())).contains("/_");
    }
}
