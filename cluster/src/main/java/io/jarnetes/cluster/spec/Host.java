package io.jarnetes.cluster.spec;

import io.jarnetes.base.ServiceManager;
import java.util.Map;

/** Who runs a control plane. That decides what happens if it can't become ready. */
public enum Host {
    TERMINAL,
    /** No person watches the output, so {@code up} doesn't wait long for a repair. */
    SCRIPT,
    /** The second process of {@code up --detach}. */
    DETACHED,
    /** Like a script, but it has a unit of systemd to itself, which no command can start again. */
    UNIT,
    /** A unit that waits for readiness. systemd would only start the same damaged cluster again. */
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
        if (env.containsKey(ServiceManager.SOCKET_VARIABLE)) {
            return SERVICE;
        }
        if (String.valueOf(ProcessHandle.current().pid()).equals(env.get("SYSTEMD_EXEC_PID"))) {
            return UNIT;
        }
        return interactive ? TERMINAL : SCRIPT;
    }

    /** Whether a command has started it, so that other commands may start it again. */
    public boolean isShell() {
        return this == TERMINAL || this == SCRIPT || this == DETACHED;
    }

    public boolean isUnattended() {
        return this == SCRIPT || this == UNIT;
    }
}
