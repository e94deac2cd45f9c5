package io.jarnetes.benchmarks.apiserver;

import io.jarnetes.benchmarks.measure.Contender;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.measure.Sample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/** The API servers of one cluster, with clients that are spread over all of them. */
public final class ApiServers implements AutoCloseable {
    private static final String NAMESPACE = "default";

    private final Run run;
    private final String etcd;
    private final DoubleSupplier etcdCpuMicros;
    private final List<ApiProcess> servers = new ArrayList<>();
    private final List<NodeLease> leases = new ArrayList<>();
    private final AtomicLong created = new AtomicLong();
    private int connections;
    private @Nullable ApiRequests clients;

    /**
     * @param etcd the members' URLs, separated by commas
     */
    public ApiServers(Run run, String etcd, DoubleSupplier etcdCpuMicros) {
        this.run = run;
        this.etcd = etcd;
        this.etcdCpuMicros = etcdCpuMicros;
    }

    /** Adds a server, and waits until it is ready. All are added before the first load. */
    public void start(Contender program, int port) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory(run.work(), "server");
        servers.add(
                ApiProcess.start(
                        program,
                        folder,
                        run.pki(),
                        List.of("--etcd-servers=" + etcd),
                        run.loops(),
                        ApiProcess.READY_SECONDS,
                        port));
    }

    public Sample create(int millis) throws IOException, InterruptedException {
        ApiRequests.Form numbered = ApiObjects.configMaps(NAMESPACE);
        ApiRequests.Form.Body next = _ -> numbered.body().of(created.getAndIncrement());
        return clients()
                .runFor(
                        new ApiRequests.Form("POST", 201, numbered.path(), next),
                        millis,
                        this::cpuMicros);
    }

    /** Reads what {@link #create} has created. */
    public Sample get(int millis) throws IOException, InterruptedException {
        String path = ApiObjects.collection(NAMESPACE, "configmaps/settings-");
        return clients()
                .runFor(
                        new ApiRequests.Form(
                                "GET", 200, number -> path + number % created.get(), _ -> null),
                        millis,
                        this::cpuMicros);
    }

    /** Each client keeps renewing a Lease of its own. */
    public Sample renew(int millis) throws IOException, InterruptedException {
        if (leases.isEmpty()) {
            try (ApiConnection connection = connect()) {
                for (int client = 0; client < ApiRequests.CLIENTS; client++) {
                    leases.add(new NodeLease("node-" + client));
                }
                leases.stream()
                        .map(lease -> lease.create(connection))
                        .toList()
                        .forEach(CompletableFuture::join);
            }
        }
        return clients().runFor(client -> leases.get(client).renewal(), millis, this::cpuMicros);
    }

    private ApiRequests clients() throws IOException, InterruptedException {
        if (clients == null) {
            clients = new ApiRequests(this::connect);
        }
        return clients;
    }

    private ApiConnection connect() throws IOException, InterruptedException {
        return servers.get(connections++ % servers.size()).connect();
    }

    private double cpuMicros() {
        return etcdCpuMicros.getAsDouble()
                + servers.stream().mapToDouble(ApiProcess::cpuMicros).sum();
    }

    public List<Long> pids() {
        return servers.stream().map(ApiProcess::pid).toList();
    }

    public double rssMib() {
        return servers.stream().mapToDouble(ApiProcess::rssMib).sum();
    }

    @Override
    public void close() throws InterruptedException {
        if (clients != null) {
            clients.close();
        }
        for (ApiProcess server : servers) {
            server.close();
        }
    }
}
