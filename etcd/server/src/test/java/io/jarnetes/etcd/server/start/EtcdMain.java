package io.jarnetes.etcd.server.start;

import io.jarnetes.base.Invocation;
import io.jarnetes.etcd.server.program.EtcdProgram;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The program alone, for tests that run before the jar is built. */
public final class EtcdMain {
    private EtcdMain() {}

    public static void main(String[] args) throws Exception {
        CompletableFuture<Void> stop = new CompletableFuture<>();
        Thread main = Thread.currentThread();
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> {
                            stop.complete(null);
                            try {
                                main.join(10_000);
                            } catch (InterruptedException e) {
                                Thread.currentThread().interrupt();
                            }
                        }));
        int status =
                new EtcdProgram()
                        .run(
                                new Invocation(
                                        List.of(args),
                                        System.getenv(),
                                        System.out,
                                        System.err,
                                        stop));
        Runtime.getRuntime().halt(status);
    }
}
