package io.jarnetes.benchmarks.apiserver;

import io.jarnetes.benchmarks.measure.Histogram;
import io.jarnetes.benchmarks.measure.Sample;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleSupplier;
import java.util.function.IntFunction;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Clients of an API server on a few shared connections. Each sends its next request as soon as it
 * has the answer to the last one.
 */
final class ApiRequests implements AutoCloseable {
    private static final int CONNECTIONS = 8;
    static final int CLIENTS = 64;

    private final List<ApiConnection> connections = new ArrayList<>();

    ApiRequests(ApiConnection.Source server) throws IOException, InterruptedException {
        for (int i = 0; i < CONNECTIONS; i++) {
            connections.add(server.connect());
        }
    }

    /**
     * A kind of request, with a different path and body for each number.
     *
     * @param expected the status of success
     */
    record Form(String method, int expected, Path path, Body body) {

        /** The path of the request with this number. */
        interface Path {
            String of(long number);
        }

        /** The body of the request with this number; null for none. */
        interface Body {
            byte @Nullable [] of(long number);

            /** Receives a part of the answer, for a body that depends on the last answer. */
            default void answered(ByteBuf part) {}
        }
    }

    /**
     * Sends the requests with the numbers from {@code first} on, and waits for all answers.
     *
     * @param cpuMicros the server's CPU time since its start
     */
    Sample run(Form form, long first, long count, DoubleSupplier cpuMicros)
            throws InterruptedException {
        return run(_ -> form, first, number -> number < first + count, cpuMicros);
    }

    /** Sends requests for some time, and waits for all answers. */
    Sample runFor(Form form, long millis, DoubleSupplier cpuMicros) throws InterruptedException {
        return runFor(_ -> form, millis, cpuMicros);
    }

    /** The same with a form for each client. */
    Sample runFor(IntFunction<Form> forms, long millis, DoubleSupplier cpuMicros)
            throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        return run(forms, 0, number -> System.nanoTime() - end < 0, cpuMicros);
    }

    /**
     * @param wanted whether the request with a number is still to be sent
     */
    private Sample run(
            IntFunction<Form> forms, long first, LongPredicate wanted, DoubleSupplier cpuMicros)
            throws InterruptedException {
        AtomicLong next = new AtomicLong(first);
        AtomicInteger refusal = new AtomicInteger(-1);
        CountDownLatch ended = new CountDownLatch(CLIENTS);
        List<Histogram> histograms = new ArrayList<>();
        double cpu = cpuMicros.getAsDouble();
        long start = System.nanoTime();
        for (int i = 0; i < CLIENTS; i++) {
            Histogram histogram = new Histogram();
            histograms.add(histogram);
            new Client(
                            connections.get(i % CONNECTIONS),
                            forms.apply(i),
                            next,
                            wanted,
                            refusal,
                            histogram,
                            ended)
                    .next();
        }
        ended.await();
        long nanos = System.nanoTime() - start;
        double used = cpuMicros.getAsDouble() - cpu;
        if (refusal.get() >= 0) {
            Form form = forms.apply(0);
            throw new IllegalStateException(
                    form.method + " " + form.path.of(first) + " ended with " + refusal.get());
        }
        Histogram all = Histogram.sum(histograms);
        return new Sample(
                all.total() * 1e9 / nanos,
                all.percentile(50),
                all.percentile(99),
                all.percentile(100),
                used / all.total());
    }

    @Override
    public void close() {
        connections.forEach(ApiConnection::close);
    }

    /** All its answers arrive on the same event loop. */
    private static final class Client implements ApiConnection.Answer {
        private final ApiConnection connection;
        private final Form form;
        private final AtomicLong numbers;
        private final LongPredicate wanted;
        private final AtomicInteger refusal;
        private final Histogram histogram;
        private final CountDownLatch ended;
        private long began;

        Client(
                ApiConnection connection,
                Form form,
                AtomicLong numbers,
                LongPredicate wanted,
                AtomicInteger refusal,
                Histogram histogram,
                CountDownLatch ended) {
            this.connection = connection;
            this.form = form;
            this.numbers = numbers;
            this.wanted = wanted;
            this.refusal = refusal;
            this.histogram = histogram;
            this.ended = ended;
        }

        void next() {
            long number = numbers.getAndIncrement();
            if (!wanted.test(number) || refusal.get() >= 0) {
                ended.countDown();
                return;
            }
            began = System.nanoTime();
            connection.send(
                    form.method, form.path.of(number), ApiObjects.JSON, form.body.of(number), this);
        }

        @Override
        public void data(ByteBuf part) {
            form.body.answered(part);
        }

        @Override
        public void end(int status) {
            if (status == form.expected) {
                histogram.add(System.nanoTime() - began);
            } else {
                refusal.compareAndSet(-1, status);
            }
            next();
        }
    }
}
