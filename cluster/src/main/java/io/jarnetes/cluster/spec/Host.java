package io.jarnetes.cluster.spec;

import io.jarnetes.base.ServiceManager;
import java.util.Map;

/** Who runs a control plane. That decides what happens if it can't become ready. */
public enum Host {
    TERMINAL,
    /** Nobody reads the output, so {@code up} doesn't wait long for a repair. */
    SCRIPT,
    /** The second process of {@code up --detach}. */
    DETACHED,
    /** systemd, which would only start the same damaged cluster again. */
    SERVICE,
    /** A Compose lab. Its user sees the data directory at a path that we don't know. */
    LAB,
    /**
     * {@code up --temporary} or {@code ControlPlane}. They fail instead of waiting for a repair.
     */
    PROGRAM;

    /** The host of an {@code up} in the foreground. */
    public static Host of(Map<String, String> env, boolean interactive) {
        if (Boolean.parseBoolean(env.get("JARNETES_LAB"))) {
            return LAB;
        }
        String pid = String.valueOf(ProcessHandle.current().pid());
        if (env.containsKey(ServiceManager.SOCKET_VARIABLE)
                || pid.equals(env.get("SYSTEMD_EXEC_PID"))) {
            return SERVICE;
        }
        return interactive ? TERMINAL : SCRIPT;
    }

    /** Whether a command has started it, so that other commands may start it again. */
    public boolean isShell() {
        return this == TERMINAL || this == SCRIPT || this == DETACHED;
    }
}
