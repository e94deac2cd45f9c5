package io.jarnetes.launcher.install;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.tls.p256.P256Provider;
import io.jarnetes.etcd.ctl.etcdctl.EtcdctlProgram;
import io.jarnetes.etcd.extras.EtcdctlV2;
import io.jarnetes.launcher.Launcher;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The training run for etcdctl's start-up cache: later starts find there what this one loads and
 * compiles. Its arguments are an endpoint and, if that has TLS, the folder of its certificates.
 */
final class EtcdctlRehearsal {
    private static final int ROUNDS = 5;
    private static final List<List<String>> COMMANDS =
            List.of(
                    List.of("put", "foo", "bar"),
                    List.of("get", "foo"),
                    List.of("get", "foo", "--print-value-only"),
                    List.of("get", "", "--prefix", "--keys-only"),
                    List.of("get", "foo", "-w", "fields"),
                    List.of("del", "foo"),
                    List.of("member", "list", "-w", "table"),
                    List.of("endpoint", "status", "-w", "table"),
                    List.of("endpoint", "health"),
                    List.of("lease", "grant", "60"),
                    List.of("--help"));

    /**
     * JSON and errors need a third more classes. Every class in a cache costs each command some
     * time, so the cache for members without TLS does without these.
     */
    private static final List<List<String>> LARGE_COMMANDS =
            List.of(List.of("get", "foo", "-w", "json"), List.of("get", "foo", "--rev", "1000"));

    private EtcdctlRehearsal() {}

    public static void main(String[] args) throws ClassNotFoundException {
        play(args[0], args.length == 1 ? "" : args[1], System.out, System.err);
        // Only upstream's members compress their headers, so this class isn't loaded otherwise.
        Class.forName("org.apache.hc.core5.http2.hpack.Huffman");
        // Also trains the launcher's part of a start, which ends the process.
        Launcher.exitAfter(List.of("etcdctl", "version"));
    }

    /**
     * Runs the usual commands a few times.
     *
     * @param certificates the folder with the certificates for clients of etcd; empty without TLS
     */
    static void play(String endpoint, String certificates, PrintStream out, PrintStream err) {
        Map<String, String> env = variables(endpoint, certificates);
        if (!certificates.isEmpty()) {
            // `status` and `registry` use the provider, and take its classes from `up`'s cache.
            P256Provider.install();
            // With the members of `up`, a call has several endpoints.
            run(
                    List.of("get", "foo"),
                    variables(endpoint + "," + endpoint, certificates),
                    out,
                    err);
        }
        for (int i = 0; i < ROUNDS; i++) {
            COMMANDS.forEach(command -> run(command, env, out, err));
            if (!certificates.isEmpty()) {
                LARGE_COMMANDS.forEach(command -> run(command, env, out, err));
            }
        }
    }

    static void saveSnapshot(String endpoint, String certificates, Path file, PrintStream out) {
        run(
                List.of("snapshot", "save", file.toString()),
                variables(endpoint, certificates),
                out,
                out);
    }

    private static Map<String, String> variables(String endpoint, String certificates) {
        Map<String, String> env = new HashMap<>(Map.of("ETCDCTL_ENDPOINTS", endpoint));
        if (!certificates.isEmpty()) {
            env.put("ETCDCTL_CACERT", certificates + "/ca.crt");
            env.put("ETCDCTL_CERT", certificates + "/healthcheck-client.crt");
            env.put("ETCDCTL_KEY", certificates + "/healthcheck-client.key");
        }
        return env;
    }

    private static void run(
            List<String> command, Map<String, String> env, PrintStream out, PrintStream err) {
        new EtcdctlProgram(System.in, EtcdctlV2::run)
                .run(new Invocation(command, env, out, err, new CompletableFuture<>()));
    }
}
