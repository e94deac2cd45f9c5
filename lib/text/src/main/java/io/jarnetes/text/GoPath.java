package io.jarnetes.text;

import java.util.ArrayDeque;
import java.util.Deque;

/** Go's {@code path.Clean}, for absolute paths. */
public final class GoPath {

    private GoPath() {}

    /**
     * Cleans a path: the result begins with a slash, has no empty parts and no dots, and ends with
     * a slash only if it is the root.
     */
    public static String clean(String path) {
        Deque<String> parts = new ArrayDeque<>();
        for (String part : path.split("/", -1)) {
            if (part.equals("..")) {
                parts.pollLast();
            } else if (!part.isEmpty() && !part.equals(".")) {
                parts.add(part);
            }
        }
        return "/" + String.join("/", parts);
    }

    /** The same, but a slash at the end is kept, as in a URL. */
    public static String cleanKeepingSlash(String path) {
        String clean = clean(path);
        return path.endsWith("/") && !clean.equals("/") ? clean + "/" : clean;
    }
}
