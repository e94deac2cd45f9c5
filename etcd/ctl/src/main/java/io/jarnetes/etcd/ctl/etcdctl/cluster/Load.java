package io.jarnetes.etcd.ctl.etcdctl.cluster;

import com.google.protobuf.ByteString;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.access.client.Client;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.client.Method;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.ctl.etcdctl.session.Tool;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.PutResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Many clients that write at the same time, each with its own connection.
 *
 * @param writes the total number of writes
 * @param rate the number of writes to begin per second; 0 for as many as possible
 */
record Load(
        CheckCommands.Options options,
        int clients,
        long writes,
        int rate,
        int keyBytes,
        int valueBytes) {

    /**
     * The results.
     *
     * @param rate writes per second
     * @param slowest the duration of the slowest write in seconds
     * @param deviation the standard deviation in seconds
     * @param errors the number of each kind of error
     */
    record Result(double rate, double slowest, double deviation, Map<String, Integer> errors) {}

    private static final double NANOS = 1e9;
    private static final long LAST_WRITES_SECONDS = 5;

    /** Writes at a fixed rate for this time. */
    static Load ofRate(CheckCommands.Options options, CheckCommands.Model model, Duration time) {
        return new Load(
                options,
                model.clients(),
                model.rate() * time.toMillis() / 1000,
                model.rate(),
                256,
                1024);
    }

    /** Writes a fixed number of pairs as quickly as possible. */
    static Load ofPairs(CheckCommands.Options options, CheckCommands.Model model) {
        return new Load(options, model.clients(), model.pairs(), 0, 512, 512);
    }

    /**
     * @throws ExitException on SIGINT or SIGTERM, so that the caller can still delete the keys
     */
    Result run() {
        CompletableFuture<Void> stop = options.session().tool().stop().handle();
        Progress progress = new Progress(options.session().tool(), false);
        AtomicLong next = new AtomicLong();
        List<Long> times = new ArrayList<>();
        Map<String, Integer> errors = new TreeMap<>();
        long began = System.nanoTime();
        CompletableFuture<?>[] writers = new CompletableFuture<?>[clients];
        ThreadFactory threads = Thread.ofPlatform().daemon().name("etcdctl-load-", 0).factory();
        for (int i = 0; i < clients; i++) {
            writers[i] =
                    CompletableFuture.runAsync(
                            () -> write(began, next, times, errors, progress),
                            task -> threads.newThread(task).start());
        }
        CompletableFuture<Void> all = CompletableFuture.allOf(writers);
        CompletableFuture.anyOf(all, stop).join();
        // A write that is still under way would leave its key behind, but a cluster may never
        // answer.
        all.completeOnTimeout(null, LAST_WRITES_SECONDS, TimeUnit.SECONDS).join();
        progress.end();
        if (stop.isDone()) {
            throw new ExitException(Tool.Stop.INTERRUPTED);
        }
        synchronized (times) {
            return result(times, errors, (System.nanoTime() - began) / NANOS);
        }
    }

    private void write(
            long began,
            AtomicLong next,
            List<Long> times,
            Map<String, Integer> errors,
            Progress progress) {
        ByteString value = ByteString.copyFrom(new byte[valueBytes]);
        try (Client client = options.session().client()) {
            for (long i = next.getAndIncrement(); i < writes; i = next.getAndIncrement()) {
                awaitTurn(began, i);
                if (options.session().tool().stop().asked().isDone()) {
                    return;
                }
                long start = System.nanoTime();
                String error = "";
                try {
                    client.call(
                            Method.write("KV/Put", PutResponse.parser()),
                            PutRequest.newBuilder().setKey(key()).setValue(value).build(),
                            Deadline.NEVER);
                } catch (ClientException e) {
                    error = e.text();
                }
                synchronized (times) {
                    if (error.isEmpty()) {
                        times.add(System.nanoTime() - start);
                    } else {
                        errors.merge(error, 1, Integer::sum);
                    }
                    progress.at(times.size(), writes);
                }
            }
        }
    }

    private void awaitTurn(long began, long number) {
        if (rate == 0) {
            return;
        }
        long due = began + (long) (number * NANOS / rate);
        for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    /** A key of the prefix and random bytes, with the configured length. */
    private ByteString key() {
        byte[] bytes = new byte[keyBytes];
        long random = ThreadLocalRandom.current().nextLong();
        for (int i = 0; i < Long.BYTES; i++) {
            bytes[i] = (byte) (random >> 8 * i);
        }
        return Bytes.raw(options.prefix().get()).concat(ByteString.copyFrom(bytes));
    }

    static Result result(List<Long> times, Map<String, Integer> errors, double seconds) {
        double average = times.stream().mapToLong(Long::longValue).average().orElse(0) / NANOS;
        double slowest = times.stream().mapToLong(Long::longValue).max().orElse(0) / NANOS;
        double squares =
                times.stream().mapToDouble(time -> Math.pow(time / NANOS - average, 2)).sum();
        return new Result(
                times.size() / seconds,
                slowest,
                times.isEmpty() ? 0 : Math.sqrt(squares / times.size()),
                errors);
    }
}
