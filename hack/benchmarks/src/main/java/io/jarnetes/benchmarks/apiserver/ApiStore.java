package io.jarnetes.benchmarks.apiserver;

import io.jarnetes.base.FreePorts;
import io.jarnetes.benchmarks.measure.Contender;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** One member of etcd, in which API servers store their objects. */
final class ApiStore implements AutoCloseable {
    private final Process process;
    private final String url;

    private ApiStore(Process process, String url) {
        this.process = process;
        this.url = url;
    }

    /** Doesn't wait until the member is ready, because API servers do that. */
    static ApiStore start(Contender etcd, Path folder) throws IOException {
        List<Integer> ports = FreePorts.take(2);
        String client = "http://127.0.0.1:" + ports.get(0);
        String peer = "http://127.0.0.1:" + ports.get(1);
        List<String> words = new ArrayList<>(etcd.command());
        words.addAll(
                List.of(
                        "--data-dir=" + folder.resolve("data"),
                        "--listen-client-urls=" + client,
                        "--advertise-client-urls=" + client,
                        "--listen-peer-urls=" + peer,
                        "--initial-advertise-peer-urls=" + peer,
                        "--initial-cluster=default=" + peer,
                        "--quota-backend-bytes=8589934592",
                        "--log-level=error"));
        Files.createDirectories(folder);
        return new ApiStore(
                new ProcessBuilder(words)
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("etcd.log").toFile())
                        .start(),
                client);
    }

    /**
     * Starts an API server on this member, and waits until it is ready.
     *
     * @param work the server's own folder, whose name becomes the prefix of its keys
     */
    ApiProcess serve(Contender contender, Path work, Path pki, EventLoopGroup loops)
            throws IOException, InterruptedException {
        List<String> flags =
                List.of("--etcd-servers=" + url, "--etcd-prefix=/" + work.getFileName());
        return ApiProcess.start(contender, work, pki, flags, loops, ApiProcess.READY_SECONDS);
    }

    @Override
    public void close() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }
}
