package io.jarnetes.etcd.ctl.exchange;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.jarnetes.base.Invocation;
import io.jarnetes.etcd.ctl.etcdctl.EtcdctlProgram;
import io.jarnetes.tests.support.UpstreamPrograms;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** An etcdctl: this project's within this process, or upstream's. */
public interface Ctl {
    /** A call that may still be running. Its output has a char for each byte. */
    interface Running {
        String out();

        String err();

        /** Waits for the end; returns the exit status. */
        int await();

        /** Sends SIGINT, like Ctrl-C. */
        void interrupt();
    }

    Running start(List<String> args, Map<String, String> env, String input);

    long PATIENCE_SECONDS = 60;

    /**
     * This project's etcdctl.
     *
     * @param version the emulated version
     */
    record Ours(String version, Function<InputStream, EtcdctlProgram> program) implements Ctl {
        public Ours(String version) {
            this(version, EtcdctlProgram::new);
        }

        @Override
        public Running start(List<String> args, Map<String, String> env, String input) {
            Map<String, String> all = new java.util.HashMap<>(env);
            all.put("ETCDCTL_CLUSTER_COMPATIBILITY", version);
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            ByteArrayOutputStream err = new ByteArrayOutputStream();
            CompletableFuture<Void> stop = new CompletableFuture<>();
            InputStream in = new ByteArrayInputStream(input.getBytes(ISO_8859_1));
            CompletableFuture<Integer> status = new CompletableFuture<>();
            Thread.ofPlatform()
                    .daemon()
                    .name("ctl")
                    .start(() -> {
                        try {
                            status.complete(
                                    program.apply(in)
                                            .run(
                                                    new Invocation(
                                                            args,
                                                            all,
                                                            new PrintStream(out, true, ISO_8859_1),
                                                            new PrintStream(err, true, ISO_8859_1),
                                                            stop)));
                        } catch (RuntimeException | Error e) {
                            status.completeExceptionally(e);
                        }
                    });
            return new InProcess(out, err, stop, status);
        }
    }

    /** A call on a thread of this process. */
    record InProcess(
            ByteArrayOutputStream outBytes,
            ByteArrayOutputStream errBytes,
            CompletableFuture<Void> stop,
            CompletableFuture<Integer> status)
            implements Running {
        @Override
        public String out() {
            return outBytes.toString(ISO_8859_1);
        }

        @Override
        public String err() {
            return errBytes.toString(ISO_8859_1);
        }

        @Override
        public int await() {
            try {
                return status.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
            } catch (ExecutionException | TimeoutException e) {
                throw new AssertionError("our etcdctl: " + out() + err(), e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(e);
            }
        }

        @Override
        public void interrupt() {
            stop.complete(null);
        }
    }

    /** Upstream's etcdctl of a version. */
    record Theirs(String version) implements Ctl {
        @Override
        public Running start(List<String> args, Map<String, String> env, String input) {
            // If the tests run in the background, programs would inherit that SIGINT is ignored.
            List<String> command = new ArrayList<>(List.of("env", "--default-signal=INT"));
            command.add(UpstreamPrograms.etcd(version, "etcdctl").toString());
            command.addAll(args);
            ProcessBuilder builder = new ProcessBuilder(command);
            builder.environment().keySet().removeIf(name -> name.startsWith("ETCDCTL_"));
            if (version.startsWith("3.4")) {
                builder.environment().put("ETCDCTL_API", "3");
            }
            builder.environment().putAll(env);
            try {
                Process process = builder.start();
                ByteArrayOutputStream out = new ByteArrayOutputStream();
                ByteArrayOutputStream err = new ByteArrayOutputStream();
                List<Thread> readers =
                        List.of(
                                copy(process.getInputStream(), out),
                                copy(process.getErrorStream(), err));
                try (var stdin = process.getOutputStream()) {
                    stdin.write(input.getBytes(ISO_8859_1));
                } catch (IOException e) {
                    // The program may have ended without reading its input.
                }
                return new OfProcess(process, out, err, readers);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private static Thread copy(InputStream from, ByteArrayOutputStream to) {
            return Thread.ofPlatform()
                    .daemon()
                    .start(() -> {
                        byte[] buffer = new byte[8192];
                        try {
                            for (int n = from.read(buffer); n >= 0; n = from.read(buffer)) {
                                to.write(buffer, 0, n);
                            }
                        } catch (IOException e) {
                            // The process was ended.
                        }
                    });
        }
    }

    /** A process. */
    record OfProcess(
            Process process,
            ByteArrayOutputStream outBytes,
            ByteArrayOutputStream errBytes,
            List<Thread> readers)
            implements Running {
        @Override
        public String out() {
            return outBytes.toString(ISO_8859_1);
        }

        @Override
        public String err() {
            return errBytes.toString(ISO_8859_1);
        }

        @Override
        public int await() {
            try {
                if (!process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                    process.destroyForcibly();
                    throw new AssertionError("upstream's etcdctl goes on: " + out() + err());
                }
                for (Thread reader : readers) {
                    reader.join();
                }
                return process.exitValue();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(e);
            }
        }

        @Override
        public void interrupt() {
            try {
                new ProcessBuilder("kill", "-INT", "" + process.pid()).start().waitFor();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
