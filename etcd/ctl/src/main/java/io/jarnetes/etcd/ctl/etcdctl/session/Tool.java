package io.jarnetes.etcd.ctl.etcdctl.session;

import io.jarnetes.base.Invocation;
import io.jarnetes.etcd.access.client.Client;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/**
 * The context shared by all commands of one call.
 *
 * @param args all words after the program's name
 * @param env the environment variables
 * @param in standard input
 * @param out standard output, a char for each byte; flush it when somebody waits for the output
 * @param err standard error, a char for each byte
 * @param stop signals that the program has to end
 * @param apiVersion the emulated version of upstream: 3.5, 3.6 or 3.7
 * @param warnings see {@link Invocation#warnings}
 */
public record Tool(
        List<String> args,
        Map<String, String> env,
        InputStream in,
        PrintStream out,
        PrintStream err,
        Stop stop,
        String apiVersion,
        Consumer<String> warnings) {

    /** Whether to print 3.5's output where newer versions differ. */
    public boolean at35() {
        return apiVersion.equals("3.5");
    }

    /** Whether to print 3.7's output where older versions differ. */
    public boolean at37() {
        return apiVersion.equals("3.7");
    }

    /** The emulated release of upstream. */
    public String version() {
        return Compatibility.release(apiVersion);
    }

    /**
     * Handles SIGINT and SIGTERM, which end the program unless a command wants to end in its own
     * way.
     */
    public static final class Stop {
        /** The exit status that shells report for a program that was ended by SIGINT. */
        public static final int INTERRUPTED = 130;

        private static final long CLOSE_MILLIS = 200;

        private final CompletableFuture<Void> asked;
        private final CompletableFuture<Integer> status;
        private final Queue<Client> clients = new ConcurrentLinkedQueue<>();
        private volatile boolean handled;

        /**
         * @param status completes with the exit status
         */
        public Stop(Invocation invocation, CompletableFuture<Integer> status) {
            this.asked = invocation.stop();
            this.status = status;
        }

        /** Ends the program from any thread. */
        public void end(int with) {
            status.complete(with);
        }

        /** Leaves ending to the command, which must then watch {@link #asked}. */
        public CompletableFuture<Void> handle() {
            handled = true;
            return asked;
        }

        void closeAtEnd(Client client) {
            clients.add(client);
        }

        /**
         * Closes the connections of an interrupted command. The JVM would otherwise wait 300 ms for
         * the threads that read them, and the members would keep its watches until then.
         */
        public void closeClients() {
            // Closing a TLS socket waits for its writer, which may be stuck on a paused member.
            Thread closer =
                    Thread.ofPlatform()
                            .daemon()
                            .name("etcdctl-close")
                            .start(() -> clients.forEach(Client::close));
            try {
                closer.join(CLOSE_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        public boolean isHandled() {
            return handled;
        }

        public CompletableFuture<Void> asked() {
            return asked;
        }
    }
}
