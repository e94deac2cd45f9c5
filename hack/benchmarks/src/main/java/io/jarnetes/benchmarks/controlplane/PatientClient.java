package io.jarnetes.benchmarks.controlplane;

import io.jarnetes.benchmarks.apiserver.ApiSession;
import io.jarnetes.benchmarks.apiserver.ApiSession.Reply;
import io.jarnetes.benchmarks.measure.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The administrator's client for long runs: it reconnects, repeats requests, and counts failed
 * writes.
 */
final class PatientClient implements AutoCloseable {
    private static final Pattern PORT = Pattern.compile("server: https://\\S+:(\\d+)");
    private static final long RETRY_MILLIS = 1000;
    private static final long POLL_MILLIS = 200;

    final AtomicLong writes = new AtomicLong();
    final AtomicLong failedWrites = new AtomicLong();

    private final Cluster cluster;
    private @Nullable ApiSession session;

    PatientClient(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Tries once. Any thread may call it. */
    Reply call(String method, String path, String body) throws InterruptedException {
        Reply reply;
        try {
            reply = session().call(method, path, body);
        } catch (IOException e) {
            reply = new Reply(0, e.toString());
        }
        int write = method.equals("GET") ? 0 : 1;
        writes.addAndGet(write);
        if (reply.status() / 100 != 2) {
            failedWrites.addAndGet(write);
            Progress.say("%s %s: %d %s".formatted(method, path, reply.status(), reply.body()));
        }
        if (reply.status() == 0) {
            close();
        }
        return reply;
    }

    private synchronized ApiSession session() throws IOException, InterruptedException {
        if (session == null) {
            // A restart may change the port.
            Path pki = cluster.folder.resolve("data/pki");
            Matcher port = PORT.matcher(Files.readString(pki.resolve("admin.kubeconfig")));
            if (!port.find()) {
                throw new IOException("the kubeconfig in " + pki + " names no server");
            }
            session = new ApiSession(cluster.run.loops(), pki, Integer.parseInt(port.group(1)));
        }
        return session;
    }

    /** Repeats a request until it succeeds, and returns the body of the response. */
    String require(String method, String path, String body)
            throws IOException, InterruptedException {
        List<Reply> replies = new ArrayList<>();
        cluster.await(
                method + " " + path,
                RETRY_MILLIS,
                () -> {
                    replies.add(call(method, path, body));
                    int status = replies.getLast().status();
                    return status != 0 && status != 429 && status < 500;
                });
        Reply last = replies.getLast();
        // An earlier try may have been stored, although it wasn't answered.
        if (last.status() / 100 != 2 && !(last.status() == 409 && replies.size() > 1)) {
            throw new IOException(method + " " + path + ": " + last);
        }
        return last.body();
    }

    JsonNode get(String path) throws IOException, InterruptedException {
        return JsonMapper.shared().readTree(require("GET", path, ""));
    }

    void await(String path, Predicate<JsonNode> done) throws IOException, InterruptedException {
        cluster.await(path, POLL_MILLIS, () -> done.test(get(path)));
    }

    /** The number of objects of a core resource in all namespaces. Only one of them is read. */
    long count(String resource) throws IOException, InterruptedException {
        JsonNode page = get("/api/v1/" + resource + "?limit=1");
        return page.path("items").size() + page.at("/metadata/remainingItemCount").asLong(0);
    }

    /** The next request connects again. */
    @Override
    public synchronized void close() {
        if (session != null) {
            session.close();
            session = null;
        }
    }
}
