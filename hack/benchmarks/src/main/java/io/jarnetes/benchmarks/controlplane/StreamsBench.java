package io.jarnetes.benchmarks.controlplane;

import io.jarnetes.base.tls.SocketTls;
import io.jarnetes.benchmarks.controlplane.WorkerCluster.Server;
import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.benchmarks.measure.Programs;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Section;
import io.jarnetes.net.client.RemoteRequest;
import io.jarnetes.net.client.RemoteResponse;
import io.jarnetes.net.client.RemoteServer;
import io.jarnetes.net.kubeconfig.KubeConfig;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * {@code hack/bench streams}: exec, logs and port-forward through both API servers to one kubelet.
 */
public final class StreamsBench {

    private static final String POD = "/api/v1/namespaces/default/pods/p/";
    private static final int MIB = 1 << 20;
    private static final int LINE_BYTES = 128;

    private static final int EXECS = 3;

    private final WorkerCluster cluster;
    private final int warmUpRounds;
    private final int rounds;
    private final int logLines;
    private final int fileMib;
    private final int streams;

    private StreamsBench(Run run) throws IOException {
        cluster = new WorkerCluster(run);
        warmUpRounds = run.size(3, 3, 0);
        rounds = run.rounds(15, 7);
        // A kubelet rotates a log at 10 MiB.
        logLines = run.size(50_000, 50_000, 1_000);
        fileMib = run.size(128, 64, 1);
        streams = run.size(1_000, 1_000, 10);
    }

    public static void run(Run run) throws IOException, InterruptedException {
        StreamsBench bench = new StreamsBench(run);
        String method =
                """
                Both API servers share one etcd and one worker, and take turns for %d rounds after %d
                to warm up. A round has %d runs of `kubectl exec … true`, `kubectl logs` with %,d
                lines of %d bytes, and %d MiB through `kubectl port-forward`. The heap is what
                survives a full collection, after %,d streams that their client broke off: half
                are followed logs, and half port-forwards.
                """
                        .formatted(
                                bench.rounds,
                                bench.warmUpRounds,
                                EXECS,
                                bench.logLines,
                                LINE_BYTES,
                                bench.fileMib,
                                bench.streams);
        try {
            run.measure(Section.STREAMS, Cluster.peer(run), method, bench::measure);
        } finally {
            bench.cluster.remove();
        }
    }

    private void measure(Figures figures) throws IOException, InterruptedException {
        cluster.start();
        String script =
                "yes %s | head -n %d; cd /tmp; truncate -s %dM file; httpd; touch ready; sleep infinity"
                        .formatted("x".repeat(LINE_BYTES - 1), logLines, fileMib);
        cluster.kubectl("run", "p", "--image=localhost/busybox:1", "--", "sh", "-c", script);
        Programs programs = cluster.run.programs();
        Server ours = cluster.addServer(programs.ours("kube-apiserver"), true);
        Server theirs = cluster.addServer(programs.theirs("kube-apiserver"), false);
        cluster.awaitKubectl("exec", "p", "--", "test", "-f", "/tmp/ready");
        for (int round = -warmUpRounds; round < rounds; round++) {
            for (Server server : List.of(ours, theirs)) {
                round(server, round < 0 ? new Figures("") : figures);
            }
        }
        breakOffStreams(ours, streams / 5);
        Figures memory = figures.besideItself("before the streams");
        memory.add("streams.heap", "MiB", false, Processes.liveHeapMib(ours.pid()));
        breakOffStreams(ours, streams);
        memory.add("streams.heap", "MiB", true, Processes.liveHeapMib(ours.pid()));
    }

    private void round(Server server, Figures figures) throws IOException, InterruptedException {
        String at = "--server=" + server.url();
        for (int i = 0; i < EXECS; i++) {
            long began = System.nanoTime();
            cluster.kubectl(at, "exec", "p", "--", "true");
            figures.add("streams.exec.time", "ms", server.ours(), Processes.millisSince(began));
        }
        Process logs = kubectl(at, "logs", "p");
        figures.add(
                "streams.logs.rate",
                "MiB/s",
                server.ours(),
                rate(logs.getInputStream(), (long) logLines * LINE_BYTES));
        Process forward = kubectl(at, "port-forward", "--address=127.0.0.1", "p", ":80");
        try {
            // Forwarding from 127.0.0.1:PORT -> 80
            String line =
                    Objects.requireNonNull(
                            forward.inputReader().readLine(), "kubectl port-forward has failed");
            URI file = URI.create("http://" + line.split(" ", -1)[2] + "/file");
            figures.add(
                    "streams.forward.rate",
                    "MiB/s",
                    server.ours(),
                    rate(file.toURL().openStream(), (long) fileMib * MIB));
        } finally {
            forward.destroyForcibly().waitFor();
        }
    }

    private Process kubectl(String... args) throws IOException {
        return new ProcessBuilder(cluster.kubectlCommand(args))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /** In MiB/s from the first byte on, so that kubectl's start doesn't count. */
    private static double rate(InputStream in, long expectedBytes) throws IOException {
        try (in) {
            long bytes = in.readNBytes(1).length;
            long began = System.nanoTime();
            bytes += in.transferTo(OutputStream.nullOutputStream());
            if (bytes != expectedBytes) {
                throw new IOException("got " + bytes + " of " + expectedBytes + " bytes");
            }
            return 1e3 * bytes / MIB / Processes.millisSince(began);
        }
    }

    private void breakOffStreams(Server server, int count) throws IOException {
        SocketTls tls =
                KubeConfig.load(cluster.folder.resolve("data/pki/admin.kubeconfig"))
                        .credentials()
                        .<SocketTls>tls(SocketTls::new)
                        .get();
        List<Map.Entry<String, String>> spdy =
                List.of(
                        Map.entry("Connection", "Upgrade"),
                        Map.entry("Upgrade", "SPDY/3.1"),
                        Map.entry("X-Stream-Protocol-Version", "portforward.k8s.io"));
        List<RemoteRequest> requests =
                List.of(
                        new RemoteRequest(
                                "GET",
                                POD + "log?follow=true&tailLines=1",
                                List.of(),
                                new byte[0],
                                false),
                        new RemoteRequest("POST", POD + "portforward", spdy, new byte[0], false));
        try (RemoteServer api = RemoteServer.at(URI.create(server.url()), tls)) {
            for (int i = 0; i < count; i++) {
                try (RemoteResponse response =
                        api.send(requests.get(i % 2), Duration.ofMinutes(1))) {
                    if (response.status() > 200) {
                        throw new IOException("a stream got status " + response.status());
                    }
                }
            }
        }
    }
}
