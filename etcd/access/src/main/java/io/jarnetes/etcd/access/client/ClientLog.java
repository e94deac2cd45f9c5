package io.jarnetes.etcd.access.client;

import io.jarnetes.base.log.Log;
import io.jarnetes.base.log.ZapLog;
import io.jarnetes.etcd.access.rpc.BlockingConnection;
import io.jarnetes.etcd.access.rpc.RpcException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes the log lines that upstream's client writes to standard error. */
public final class ClientLog {
    private static final String NOBODY = "Peer{Addr: <nil>, LocalAddr: <nil>, AuthInfo: <nil>}";

    private final OutputStream err;
    private final boolean at35;
    private final String logger;

    /**
     * @param at35 whether to use 3.5's format
     * @param logger the name that lines carry
     */
    public ClientLog(OutputStream err, boolean at35, String logger) {
        this.err = err;
        this.at35 = at35;
        this.logger = logger;
    }

    String apiVersion() {
        return at35 ? "3.5" : "3.6";
    }

    void failed(
            String target,
            @Nullable BlockingConnection connection,
            String method,
            int attempt,
            RpcException failure) {
        List<Object> pairs = new ArrayList<>(List.of("target", target));
        pairs.addAll(List.of("peer", connection == null ? NOBODY : connection.peer()));
        if (!at35) {
            pairs.addAll(List.of("method", method));
        }
        pairs.addAll(List.of("attempt", attempt, "error", failure.text()));
        log(at35 ? "v3/retry_interceptor.go:66" : "v3@v3.6.14/retry_interceptor.go:68")
                .warn("retrying of unary invoker failed", pairs.toArray());
    }

    /** Upstream's client says nothing while it waits, which may be forever. */
    void waiting(DialException problem) {
        String flags = problem.isAboutTls() ? "--cacert, --cert and --key" : "--endpoints";
        new PrintStream(err, true, StandardCharsets.UTF_8)
                .printf(
                        "Warning: still trying to connect; check %s: %s%n",
                        flags, problem.getMessage());
    }

    /**
     * Writes a line of the client itself.
     *
     * @param caller the place in upstream's source
     */
    public void info(String caller, String message) {
        log(caller).info(message);
    }

    private Log log(String caller) {
        return new ZapLog(err, Log.Level.INFO, caller, logger);
    }
}
