package io.jarnetes.tests.etcd.mixed.cluster;

import io.jarnetes.base.Invocation;
import io.jarnetes.etcd.server.EtcdMain;
import io.jarnetes.etcd.server.program.EtcdProgram;
import io.jarnetes.tests.support.JavaCommand;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * A member of this project: the program with its flags, on a thread of this process, or as a
 * separate process if it will be killed.
 */
public final class JavaMember implements Running {
    private static final long STOP_SECONDS = 20;

    private final CompletableFuture<Void> stop = new CompletableFuture<>();
    private final Thread thread;
    private final Path log;
    private volatile int status = -1;

    private JavaMember(EtcdProgram program, List<String> flags, Path log) {
        this.log = log;
        this.thread =
                Thread.ofPlatform()
                        .name("member-" + log.getFileName())
                        .daemon()
                        .unstarted(() -> run(program, flags));
    }

    public static Running start(EtcdProgram program, List<String> flags, Path log) {
        JavaMember member = new JavaMember(program, flags, log);
        member.thread.start();
        return member;
    }

    /** Starts the program as a process. */
    static Running startProcess(List<String> flags, Path log) throws IOException {
        List<String> command =
                JavaCommand.of(List.of("-Xmx256m"), EtcdMain.class.getName(), "etcd");
        command.addAll(flags);
        return ProcessMember.start(command, log);
    }

    private void run(EtcdProgram program, List<String> flags) {
        try (PrintStream out =
                new PrintStream(
                        Files.newOutputStream(
                                log, StandardOpenOption.CREATE, StandardOpenOption.APPEND),
                        true,
                        StandardCharsets.UTF_8)) {
            try {
                status = program.run(new Invocation(flags, Map.of(), out, out, stop));
            } catch (Exception | Error e) {
                e.printStackTrace(out);
            }
        } catch (IOException e) {
            throw new IllegalStateException(log + " can't be written", e);
        }
    }

    @Override
    public void stop() {
        stop.complete(null);
        awaitEnd();
    }

    @Override
    public void kill() {
        throw new UnsupportedOperationException(
                "a member within this process can't be killed: start it as a process");
    }

    @Override
    public boolean isAlive() {
        return thread.isAlive();
    }

    @Override
    public int awaitEnd() {
        try {
            if (!thread.join(java.time.Duration.ofSeconds(STOP_SECONDS))) {
                throw new AssertionError(
                        "a member did not end within " + STOP_SECONDS + " s: " + log);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a member ends", e);
        }
        return status;
    }
}
