package io.jarnetes.benchmarks.controlplane;

import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.benchmarks.measure.Progress;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Section;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code hack/bench member-loss}: what the API server's clients notice when a member is lost. */
public final class MemberLossBench {
    private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
    private static final Pattern LEADER = Pattern.compile("(?m)^(etcd-\\d) +ok +yes ");
    private static final int CLIENTS = 8;
    private static final int GRACE_SECONDS = 5;

    private final Cluster cluster;
    private final PatientClient api;
    private final int seconds;
    private final AtomicLong succeeded = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();

    private MemberLossBench(Cluster cluster, PatientClient api, int seconds) {
        this.cluster = cluster;
        this.api = api;
        this.seconds = seconds;
    }

    public static void run(Run run) throws IOException, InterruptedException {
        int seconds = run.size(15, 10, 1);
        String method =
                """
                `up` with three members. Each of %d clients patches a ConfigMap and lists it, without
                a pause. The leader or a follower is cut off or paused. Requests that end in the %d s
                from %d s after the fault are counted, and so are those of as long a time before it.
                """
                        .formatted(CLIENTS, seconds, GRACE_SECONDS);
        run.measure(
                Section.MEMBER_LOSS,
                "ours without a fault",
                method,
                figures -> {
                    try (Cluster cluster = Cluster.fresh(run, true, 3, 2);
                            PatientClient api = new PatientClient(cluster)) {
                        cluster.start();
                        new MemberLossBench(cluster, api, seconds).measure(figures);
                    }
                });
    }

    private void measure(Figures figures) throws IOException, InterruptedException {
        List<Thread> clients = new ArrayList<>();
        try {
            for (int i = 0; i < CLIENTS; i++) {
                String name = "client-" + i;
                api.require("POST", CONFIG_MAPS, "{\"metadata\": {\"name\": \"" + name + "\"}}");
                clients.add(Thread.startVirtualThread(() -> work(name)));
            }
            // Code that is still being compiled would flatter each later rate.
            TimeUnit.SECONDS.sleep(3L * seconds);
            for (String fault : List.of("cut", "pause")) {
                lose(figures, fault, "leader");
                lose(figures, fault, "follower");
            }
        } finally {
            clients.forEach(Thread::interrupt);
        }
        Figures leases = figures.besideItself("the leaders' Leases");
        leases.add("loss.leases.lost", "Leases", true, new Faults(api, cluster.nodes).lostLeases());
        leases.add("loss.leases.lost", "Leases", false, UpstreamCluster.CLIENTS.size());
    }

    private void work(String name) {
        try {
            for (long i = 0; !Thread.interrupted(); i++) {
                count("PATCH", CONFIG_MAPS + "/" + name, "{\"data\": {\"n\": \"" + i + "\"}}");
                count("GET", CONFIG_MAPS + "?fieldSelector=metadata.name%3D" + name, "");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void count(String method, String path, String body) throws InterruptedException {
        (api.call(method, path, body).status() == 200 ? succeeded : failed).incrementAndGet();
    }

    private void lose(Figures figures, String fault, String role)
            throws IOException, InterruptedException {
        String name = "loss." + fault + "." + role;
        String leader = leader();
        String member = role.equals("leader") ? leader : leader.equals("etcd-1") ? "2" : "1";
        long before = succeededInOnePeriod();
        Progress.say(name);
        jarnetes("member", fault, member);
        TimeUnit.SECONDS.sleep(GRACE_SECONDS);
        failed.set(0);
        long during = succeededInOnePeriod();
        long failures = failed.get();
        jarnetes("member", "mend");

        Figures rates = figures.besideItself("ours without a fault");
        rates.add(name + ".rate", "requests/s", true, (double) during / seconds);
        rates.add(name + ".rate", "requests/s", false, (double) before / seconds);
        Figures counts = figures.besideItself("all requests");
        counts.add(name + ".failed", "requests", true, (double) failures);
        counts.add(name + ".failed", "requests", false, (double) (during + failures));
        // A member that is still catching up would lower the next rate without a fault.
        TimeUnit.SECONDS.sleep(seconds);
    }

    private long succeededInOnePeriod() throws InterruptedException {
        succeeded.set(0);
        TimeUnit.SECONDS.sleep(seconds);
        return succeeded.get();
    }

    private String leader() throws IOException, InterruptedException {
        String status = jarnetes("status");
        Matcher leader = LEADER.matcher(status);
        if (!leader.find()) {
            throw new IOException("status names no leader:\n" + status);
        }
        return leader.group(1);
    }

    private String jarnetes(String command, String... args)
            throws IOException, InterruptedException {
        List<String> words = Processes.plus(cluster.run.programs().ours(command).command(), args);
        return Processes.output(
                Processes.plus(words, "--data-dir=" + cluster.folder.resolve("data")));
    }
}
