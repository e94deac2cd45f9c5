package io.jarnetes.benchmarks.report;

import java.util.List;
import java.util.stream.Stream;

/** The sections of RESULTS.md, in their order. Each is an area of hack/bench, or a part of one. */
public enum Section {
    STARTUP("startup", "", "Start-up"),
    DEPLOYMENT("deployment", "", "The first Deployment"),
    IDLE("idle", "", "When nothing happens"),
    MEMBER_LOSS("member-loss", "", "Losing one member of three"),
    SCHEDULER("scheduler", "", "Pods in thousands"),
    PODS("pods", "", "3,000 Pods in a new cluster"),
    PODS_WITH_THREE("pods", "three", "3,000 Pods in a new cluster with three members"),
    ORPHANS("orphans", "", "Orphaning"),
    MANY_WATCHERS("growth", "watchers", "Growth: watchers"),
    MANY_NAMESPACES("growth", "namespaces", "Growth: namespaces"),
    MANY_PODS("growth", "pods", "Growth: Pods"),
    DEFINITIONS("definitions", "", "Many CustomResourceDefinitions"),
    SMALL_BACKUP("backup", "small", "Opening a backup of 100 MB"),
    LARGE_BACKUP("backup", "large", "Opening a backup of 1 GB"),
    SALVAGE("backup", "salvage", "Salvaging a damaged backup"),
    CHALLENGES("challenges", "", "Challenges"),
    TESTING("testing", "", "Java tests"),
    FIRST_USES("operators", "first", "Operators: the first use of a feature"),
    BUSY_CRD("operators", "busy", "Operators: the first CRD on a busy machine"),
    PROBES("operators", "probes", "Operators: envtest's calls before a start"),
    ETCDCTL("etcdctl", "", "etcdctl"),
    COMMANDS("commands", "", "Commands that move much data"),
    FROM_CLONE("launchers", "run", "Starting with hack/run"),
    FROM_IMAGE("launchers", "image", "Starting from the image"),
    NEWER_JDK("launchers", "jdk", "Starting on a newer JDK"),
    REQUESTS("apiserver", "requests", "API server: requests"),
    LISTS("apiserver", "lists", "API server: lists"),
    WATCHES("apiserver", "watches", "API server: watches"),
    STREAMS("streams", "", "API server: streams"),
    FIRST_CREATIONS("first-seconds", "apiserver", "API server: the first seconds"),
    FIRST_PUTS("first-seconds", "etcd", "etcd: the first seconds"),
    WRITES("cluster", "one", "etcd: writes to one member"),
    READS("cluster", "reads", "etcd: reads from one member"),
    TOGETHER("cluster", "together", "etcd: three members in one JVM"),
    THREE("cluster", "three", "etcd: three members"),
    FAILOVER("cluster", "fail", "etcd: failover"),
    GO_CLIENT("go-client", "", "etcd: three members and clients in Go"),
    NETWORK("network", "five", "Five machines, 5 ms apart"),
    RENEWALS("network", "leases", "Lease renewals beside etcd 3.6"),
    LARGE("storage", "large", "Storage: a large database"),
    RANGES("storage", "ranges", "Storage: ranges"),
    MAINTENANCE("storage", "shade", "Storage: compaction and defragmentation"),
    CHURN("churn", "", "A cluster under churn"),
    LARGE_BESIDE_UPSTREAM("large", "upstream", "A large cluster: beside upstream"),
    LARGEST("large", "one", "A large cluster: in a heap of 4 GiB"),
    LARGE_WITH_THREE("large", "three", "A large cluster: three members"),
    MANY_NODES("large", "nodes", "The largest cluster: starting its nodes"),
    MAXIMUM("large", "max", "The largest cluster: in a heap of 8 GiB");

    private final String area;
    private final String part;
    private final String heading;

    Section(String area, String part, String heading) {
        this.area = area;
        this.part = part;
        this.heading = heading;
    }

    public String area() {
        return area;
    }

    /** Empty if the area alone names this section. */
    public String part() {
        return part;
    }

    public String heading() {
        return heading;
    }

    /** All but the first Deployment, which only {@code --against} measures. */
    public static List<Section> published() {
        return Stream.of(values()).filter(section -> section != DEPLOYMENT).toList();
    }

    /** Whether a run of all areas has it. Churn and large clusters would each add an hour. */
    public boolean byDefault() {
        return withArea() && this != CHURN && !area.equals("large");
    }

    /** Whether a run of its area has it. The others are measured only if their part is named. */
    public boolean withArea() {
        return this != PODS_WITH_THREE && this != MANY_NODES && this != MAXIMUM;
    }

    /** The command that measures only this section. */
    public String command() {
        return ("hack/bench " + area + " " + part).strip();
    }
}
