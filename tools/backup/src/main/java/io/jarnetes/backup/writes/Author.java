package io.jarnetes.backup.writes;

import io.jarnetes.backup.values.Ref;

/**
 * Who made a write, and how we know.
 *
 * @param name the field manager if the object names one; empty if only the lane is known
 * @param caller the program or account of the request; empty if that wasn't seen
 * @param evidence {@code request} if the API server saw it, {@code object} if the object says so,
 *     {@code rule} if it is inferred from who usually makes such a write, or {@code none}
 */
public record Author(String lane, String name, String caller, String evidence, boolean inferred) {
    public static final String CLIENT = "client";
    static final String APISERVER = "apiserver";
    static final String CONTROLLERS = "controllers";
    static final String SCHEDULER = "scheduler";
    static final String NODES = "nodes";
    static final String ETCD = "etcd";

    static final String REQUEST = "request";

    static final Author UNKNOWN = new Author("unknown", "", "", "none", false);

    /** Any client of etcd, which doesn't record who writes. */
    static final Author PLAIN = new Author(ETCD, "", "", "none", false);

    private static final String SYSTEM_ACCOUNTS = "system:serviceaccount:kube-system:";

    static Author of(Requests.Request request) {
        String user = Ref.cut(request.user());
        String program = Ref.cut(request.userAgent().split("/", 2)[0]);
        String account = user.substring(user.lastIndexOf(':') + 1);
        if (user.startsWith("system:node:")) {
            return seen(NODES, account);
        }
        if (user.startsWith(SYSTEM_ACCOUNTS) && !program.startsWith("kubectl")) {
            return seen(CONTROLLERS, account);
        }
        if (user.equals("system:apiserver")) {
            return seen(APISERVER, "kube-apiserver");
        }
        String name = program.isEmpty() ? user : program;
        return seen(laneOf(name), name);
    }

    private static Author seen(String lane, String caller) {
        return new Author(lane, caller, caller, REQUEST, false);
    }

    /**
     * A request replaces a wrong guess. A name from the object stays, as {@code registry} has only
     * that.
     */
    Author confirmedBy(Requests.Request request) {
        Author seen = of(request);
        boolean guessedRight = name.equals(request.userAgent().split("/", 2)[0]);
        return name.isEmpty() || (inferred && !guessedRight)
                ? seen
                : new Author(seen.lane, name, seen.caller, REQUEST, false);
    }

    /** For a table; empty if nothing is known. */
    public String text() {
        return inferred ? (name.isEmpty() ? lane : name) + " (inferred)" : name;
    }

    static Author named(String lane, String name) {
        return new Author(lane, name, "", "object", false);
    }

    static Author inferred(String lane, String name) {
        return new Author(lane, name, "", "rule", true);
    }

    /** The lane of a program, a field manager or the source of an Event. */
    static String laneOf(String name) {
        if (name.equals("kube-apiserver") || name.startsWith("api-priority-and-fairness")) {
            return APISERVER;
        }
        if (name.endsWith("scheduler")) {
            return SCHEDULER;
        }
        if (name.equals("kubelet") || name.equals("kube-proxy")) {
            return NODES;
        }
        boolean reconciles =
                name.contains("controller")
                        || name.endsWith("provisioner")
                        || name.equals("worker-support");
        return reconciles ? CONTROLLERS : CLIENT;
    }
}
