package io.jarnetes.backup.writes;

import org.jspecify.annotations.Nullable;

/** What an API server in the same process has seen of the requests behind its writes. */
@FunctionalInterface
public interface Requests {
    /** For a cluster of which only etcd can be seen. */
    Requests NONE = _ -> null;

    /** The authenticated user's name and the User-Agent header; either may be empty. */
    record Request(String user, String userAgent, Command command) {}

    /**
     * One run of kubectl, as its headers describe it. Other clients leave both parts empty.
     *
     * @param name without arguments, such as {@code kubectl create deployment}
     * @param session a random ID of the run
     */
    record Command(String name, String session) {
        public static final Command UNKNOWN = new Command("", "");
    }

    /** The request that made this revision, or null if it wasn't seen. Must not block. */
    @Nullable Request at(long revision);
}
