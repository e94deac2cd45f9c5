package io.jarnetes.backup.writes;

import io.jarnetes.backup.values.Ref;

/**
 * Who made a write, and how we know.
 *
 * @param name empty if only the lane is known
 * @param evidence {@code request} if the API server saw it, {@code object} if the object says so,
 *     {@code rule} if it is inferred from who usually makes such a write, or {@code none}
 */
public record Author(String lane, String name, String evidence, boolean inferred) {
    public static final String CLIENT = "client";
    static final String APISERVER = "apiserver";
    static final String CONTROLLERS = "controllers";
    static final String SCHEDULER = "scheduler";
    static final String NODES = "nodes";
    static final String ETCD = "etcd";

    static final String REQUEST = "request";

    static final Author UNKNOWN = new Author("unknown", "", "none", false);

    /** Any client of etcd, which doesn't record who writes. */
    static final Author PLAIN = new Author(ETCD, "", "none", false);

    private static final String SYSTEM_ACCOUNTS = "system:serviceaccount:kube-system:";

    static Author of(Requests.Request request) {
        String user = Ref.cut(request.user());
        String program = Ref.cut(request.userAgent().split("/", 2)[0]);
        String account = user.substring(user.lastIndexOf(':') + 1);
        if (user.startsWith("system:node:")) {
            return new Author(NODES, account, REQUEST, false);
        }
        if (user.startsWith(SYSTEM_ACCOUNTS) && !program.startsWith("kubectl")) {
            return new Author(CONTROLLERS, account, REQUEST, false);
        }
        if (user.equals("system:apiserver")) {
            return new Author(APISERVER, "kube-apiserver", REQUEST, false);
        }
        String name = program.isEmpty() ? user : program;
        return new Author(laneOf(name), name, REQUEST, false);
    }

    static Author named(String lane, String name) {
        return new Author(lane, name, "object", false);
    }

    static Author inferred(String lane, String name) {
        return new Author(lane, name, "rule", true);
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
