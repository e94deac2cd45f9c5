package io.jarnetes.cluster.directory;

import java.util.Map;

/**
 * Whether this process is the container of the lab {@code compose/06-all-in-one}. Its user is then
 * on the host, which sees the data directory at a path that we don't know.
 */
public final class LabContainer {

    private LabContainer() {}

    public static boolean isIndicatedBy(Map<String, String> env) {
        return Boolean.parseBoolean(env.get("JARNETES_LAB"));
    }
}
