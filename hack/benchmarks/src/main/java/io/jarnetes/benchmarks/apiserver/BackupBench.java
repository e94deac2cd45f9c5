package io.jarnetes.benchmarks.apiserver;

import io.jarnetes.base.FreePorts;
import io.jarnetes.benchmarks.measure.Contender;
import io.jarnetes.benchmarks.measure.Folders;
import io.jarnetes.benchmarks.measure.Proc;
import io.jarnetes.benchmarks.measure.Processes;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Section;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.DoubleSupplier;

/** {@code hack/bench backup}: from a snapshot file to the first {@code kubectl get}. */
public final class BackupBench {
    private static final String KUBECONFIG_LINE = "The kubeconfig is ";
    private static final int READY_SECONDS = 600;

    /** Both meta pages, if a page has the usual 4 KiB. */
    private static final int META_BYTES = 8 << 10;

    /** Progress is due every two seconds, but not during the JVM's start. */
    private static final int SILENT_MILLIS = 5000;

    private final Run run;
    private final Contender upstream;

    public BackupBench(Run run) throws IOException, InterruptedException {
        this.run = run;
        upstream = run.programs().theirs("kube-apiserver");
    }

    /** Creates the backups, which later runs read. */
    public void prepare() throws IOException, InterruptedException {
        backup(Section.SMALL_BACKUP);
        backup(Section.LARGE_BACKUP);
    }

    public void run() throws IOException, InterruptedException {
        measure(Section.SMALL_BACKUP, run.rounds(5, 3));
        measure(Section.LARGE_BACKUP, run.rounds(3, 1));
        measureSalvage(run.rounds(3, 1));
    }

    private int megabytes(Section section) {
        return section == Section.SMALL_BACKUP ? run.size(100, 100, 2) : run.size(1000, 1000, 4);
    }

    private void measure(Section section, int rounds) throws IOException, InterruptedException {
        String method =
                """
                A snapshot of %,d MB in protobuf: namespaces with %d Pods of three revisions, %d
                ConfigMaps and %d Secrets of %d kB. `jarnetes open` has a heap of 512 MiB; upstream is
                `etcdutl snapshot restore`, etcd and kube-apiserver. `first` lasts until kubectl has
                listed one namespace's Pods, and `all` until it has then listed all Pods. Memory is
                measured after each. Rounds: %d, in turn.
                """
                        .formatted(
                                megabytes(section),
                                Backups.PODS,
                                Backups.SETTINGS,
                                Backups.RELEASES,
                                Backups.RELEASE_BYTES / 1000,
                                rounds);
        run.measure(
                section,
                upstream.name(),
                method,
                figures -> {
                    Path file = backup(section);
                    run.pki();
                    for (int round = 0; round < rounds; round++) {
                        Round our = new Round(figures, "backup." + section.part(), true);
                        ours(our::firstAndAll, file.toString());
                        theirs(file, new Round(figures, "backup." + section.part(), false));
                    }
                });
    }

    private void measureSalvage(int rounds) throws IOException, InterruptedException {
        int small = megabytes(Section.SMALL_BACKUP);
        String method =
                """
                The snapshots of %,d and %,d MB with both meta pages zeroed. `jarnetes open --salvage`
                has a heap of 512 MiB, and is measured until kubectl has listed one namespace's Pods.
                A round of over %d seconds fails if it has shown no progress. Memory includes the
                mapped file, which the system can take back. Rounds: %d, in turn.
                """
                        .formatted(
                                megabytes(Section.LARGE_BACKUP),
                                small,
                                SILENT_MILLIS / 1000,
                                rounds);
        run.measure(
                Section.SALVAGE,
                upstream.name(),
                method,
                figures -> {
                    Figures sizes = figures.besideItself("Jarnetes with " + small + " MB");
                    Path larger = damaged(Section.LARGE_BACKUP);
                    Path smaller = damaged(Section.SMALL_BACKUP);
                    for (int round = 0; round < rounds; round++) {
                        salvage(larger, new Round(sizes, "backup.salvage", true));
                        salvage(smaller, new Round(sizes, "backup.salvage", false));
                    }
                });
    }

    private Path damaged(Section section) throws IOException, InterruptedException {
        Path copy = Files.copy(backup(section), run.work().resolve(section.part() + ".db"));
        return Files.write(copy, new byte[META_BYTES], StandardOpenOption.WRITE);
    }

    private void salvage(Path file, Round round) throws IOException, InterruptedException {
        String errors = ours(round::first, file.toString(), "--salvage");
        if (Processes.millisSince(round.began) > SILENT_MILLIS
                && errors.lines().noneMatch(line -> line.endsWith("%") || line.endsWith(" ..."))
                && !run.options().has("--smoke")) {
            throw new IOException("salvage has shown no progress:\n" + errors);
        }
    }

    private interface Client {
        void ask(List<String> server, DoubleSupplier rssMib)
                throws IOException, InterruptedException;
    }

    /** Its clock starts when it is made. */
    private final class Round {
        private final long began = System.nanoTime();
        private final Figures figures;
        private final String name;
        private final boolean our;

        Round(Figures figures, String name, boolean our) {
            this.figures = figures;
            this.name = name;
            this.our = our;
        }

        /** Returns kubectl's command without the namespace. */
        List<String> first(List<String> server, DoubleSupplier rssMib)
                throws IOException, InterruptedException {
            Path cache = Files.createTempDirectory(run.work(), "kubectl");
            List<String> get =
                    Processes.plus(
                            List.of(
                                    run.programs().upstream("kubectl"),
                                    "get",
                                    "pods",
                                    "--cache-dir=" + cache),
                            server.toArray(String[]::new));
            String first =
                    Processes.output(Processes.plus(get, "--namespace=" + Backups.NAMESPACE));
            figures.add(name + ".first", "ms", our, Processes.millisSince(began));
            figures.add(name + ".first.rss", "MiB", our, rssMib.getAsDouble());
            if (first.lines().filter(line -> !line.matches("Warning: .*salvaged.*")).count()
                    != Backups.PODS + 1) {
                throw new IOException("kubectl has listed something else:\n" + first);
            }
            return get;
        }

        void firstAndAll(List<String> server, DoubleSupplier rssMib)
                throws IOException, InterruptedException {
            Processes.output(Processes.plus(first(server, rssMib), "--all-namespaces"));
            figures.add(name + ".all", "ms", our, Processes.millisSince(began));
            figures.add(name + ".all.rss", "MiB", our, rssMib.getAsDouble());
        }
    }

    /** Returns the standard error of {@code jarnetes open}. */
    private String ours(Client client, String... arguments)
            throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(
                        Processes.plus(run.programs().ours("open").command(), arguments));
        builder.environment().put("JAVA_TOOL_OPTIONS", "-Xmx512m");
        Path errors = run.work().resolve("open.log");
        Process open = builder.redirectError(errors.toFile()).start();
        try (BufferedReader out = open.inputReader()) {
            String kubeconfig =
                    out.lines()
                            .filter(line -> line.startsWith(KUBECONFIG_LINE))
                            .findFirst()
                            .map(line -> line.substring(KUBECONFIG_LINE.length()))
                            .orElse(null);
            if (kubeconfig == null) {
                throw new IOException("`jarnetes open` has failed:\n" + Files.readString(errors));
            }
            client.ask(List.of("--kubeconfig=" + kubeconfig), () -> Proc.rssMib(open.pid()));
            return Files.readString(errors);
        } finally {
            open.destroy();
            open.waitFor();
        }
    }

    private void theirs(Path file, Round round) throws IOException, InterruptedException {
        Path data = run.work().resolve("restored");
        Processes.output(
                List.of(
                        run.programs().upstream("etcdutl"),
                        "snapshot",
                        "restore",
                        file.toString(),
                        "--data-dir=" + data));
        List<Integer> ports = FreePorts.take(3);
        Process etcd = etcd(data, ports);
        try (ApiProcess server = apiserver(ports)) {
            round.firstAndAll(
                    List.of(
                            "--kubeconfig=" + run.pki().resolve("admin.kubeconfig"),
                            "--server=https://127.0.0.1:" + ports.get(2)),
                    () -> Proc.rssMib(etcd.pid()) + server.rssMib());
        } finally {
            etcd.destroyForcibly().waitFor();
            Folders.delete(data);
        }
    }

    private Process etcd(Path data, List<Integer> ports) throws IOException {
        String client = "http://127.0.0.1:" + ports.get(0);
        return new ProcessBuilder(
                        run.programs().upstream("etcd"),
                        "--data-dir=" + data,
                        "--listen-client-urls=" + client,
                        "--advertise-client-urls=" + client,
                        "--listen-peer-urls=http://127.0.0.1:" + ports.get(1))
                .redirectErrorStream(true)
                .redirectOutput(Redirect.DISCARD)
                .start();
    }

    /** Returns as soon as it can list Pods, which is before it calls itself ready. */
    private ApiProcess apiserver(List<Integer> ports) throws IOException, InterruptedException {
        ApiProcess server =
                ApiProcess.launch(
                        upstream,
                        run.work(),
                        run.pki(),
                        List.of("--etcd-servers=http://127.0.0.1:" + ports.get(0)),
                        run.loops(),
                        ports.get(2));
        return server.await(
                ApiObjects.collection(Backups.NAMESPACE, "pods?limit=1"), READY_SECONDS);
    }

    private Path backup(Section section) throws IOException, InterruptedException {
        int megabytes = megabytes(section);
        return Folders.once(
                        run.programs().cache().resolve("backup-" + megabytes),
                        folder -> {
                            Path data = Files.createDirectories(folder).resolve("member");
                            List<Integer> ports = FreePorts.take(3);
                            Process etcd = etcd(data, ports);
                            try (ApiProcess server =
                                    apiserver(ports).await("/readyz", READY_SECONDS)) {
                                Backups.fill(server);
                            } finally {
                                etcd.destroy();
                                etcd.waitFor();
                            }
                            Backups.grow(
                                    data.resolve("member/snap/db"),
                                    megabytes * 1_000_000L,
                                    folder.resolve("backup.db"));
                            Folders.delete(data);
                        })
                .resolve("backup.db");
    }
}
