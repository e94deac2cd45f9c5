package io.jarnetes.launcher.install;

import io.jarnetes.base.FreePorts;
import java.io.File;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What each start-up cache is trained on. Relative paths are in the folder of the jobs. Programs
 * have separate caches because every cached class costs 10 µs at the start, even if it is unused.
 */
final class Recipes {

    /** All caches. That of {@code up} comes first, because it stands in for the others. */
    static final List<String> ALL =
            List.of("up", "etcdctl-tls", "etcdctl", "cli", "etcd", "apiserver");

    /** The caches that need the benchmarks' load generators, which only a checkout has. */
    static final List<String> UNDER_LOAD = List.of("etcd", "apiserver");

    // The rehearsals are entry points, which nothing may import.
    private static final String REHEARSALS = "io.jarnetes.launcher.install.";
    private static final String MAIN = "io.jarnetes.Main";

    /** A change of the leader would fail requests, so the time-out allows for a busy machine. */
    private static final String MEMBER =
            "etcd --name=%1$s --data-dir=%1$s --election-timeout=10000"
                    + " --listen-client-urls=%2$s --advertise-client-urls=%2$s"
                    + " --listen-peer-urls=%3$s --initial-advertise-peer-urls=%3$s --initial-cluster=%4$s ";

    private static final String TLS =
            "--cert-file=pki/etcd/server.crt --key-file=pki/etcd/server.key"
                    + " --trusted-ca-file=pki/etcd/ca.crt --client-cert-auth ";

    private final JvmFlags flags = new JvmFlags();
    private final Jobs jobs;
    private final Path jar;
    private final String loadGenerators;
    private final String cache;
    private final List<Integer> ports = new ArrayList<>();

    Recipes(Jobs jobs, Path jar, String loadGenerators, String cache) throws IOException {
        this.jobs = jobs;
        this.jar = jar;
        this.loadGenerators = loadGenerators;
        this.cache = cache;
    }

    /** Returns the file that the JVM has written. */
    Path train() throws IOException, InterruptedException {
        switch (cache) {
            case "cli" -> run("pki init", recorded(MAIN + " pki init --out=pki"));
            case "up" -> run("up", recorded(REHEARSALS + "UpRehearsal data"));
            case "etcdctl" -> etcdctl(startMember("http"));
            case "etcdctl-tls" -> etcdctl(startMember("https") + " pki/etcd");
            case "etcd" -> etcd();
            case "apiserver" -> apiserver();
            default -> throw new IllegalArgumentException("unknown cache " + cache);
        }
        run("writing the cache", trained("create", "-XX:AOTCache=cache"));
        return jobs.folder().resolve("cache");
    }

    private void etcdctl(String target) throws IOException, InterruptedException {
        run("etcdctl", recorded(REHEARSALS + "EtcdctlRehearsal " + target));
    }

    /** A lone member, and a cluster of three. */
    private void etcd() throws IOException, InterruptedException {
        URI plain = url("http");
        StringBuilder members = new StringBuilder(loneMember(url("https") + "," + plain));
        StringBuilder load = new StringBuilder("Rehearsal " + plain.getPort());
        List<URI> peers = List.of(url("http"), url("http"), url("http"));
        String cluster = "m0=%s,m1=%s,m2=%s".formatted(peers.get(0), peers.get(1), peers.get(2));
        for (int i = 0; i < peers.size(); i++) {
            URI client = url("http");
            members.append(MEMBER.formatted("m" + i, client, peers.get(i), cluster));
            load.append(' ').append(client.getPort());
        }
        Process etcd = serve(recorded(REHEARSALS + "EtcdRehearsal " + members));
        run("the load on etcd", loadGenerator(load.toString()));
        etcd.getOutputStream().close();
        jobs.finish("the stop of etcd", etcd);
    }

    private void apiserver() throws IOException, InterruptedException {
        List<String> load = loadGenerator("apiserver.ApiRehearsal . pki " + startMember("https"));
        List<String> server = jobs.command(recorded(MAIN + " kube-apiserver"));
        run("the load on kube-apiserver", Stream.concat(load.stream(), server.stream()).toList());
    }

    /** Starts a member of etcd that isn't being trained, and returns its URL. */
    private String startMember(String scheme) throws IOException, InterruptedException {
        URI url = url(scheme);
        serve(helper(REHEARSALS + "EtcdRehearsal " + loneMember(url.toString())));
        return url.toString();
    }

    private String loneMember(String clientUrls) throws IOException, InterruptedException {
        boolean secure = clientUrls.startsWith("https");
        if (secure) {
            run("pki init", helper(MAIN + " pki init --out=pki"));
        }
        URI peer = url("http");
        return MEMBER.formatted("lone", clientUrls, peer, "lone=" + peer) + (secure ? TLS : "");
    }

    private URI url(String scheme) throws IOException {
        try (ServerSocket free = FreePorts.hold()) {
            if (ports.contains(free.getLocalPort())) {
                return url(scheme);
            }
            ports.add(free.getLocalPort());
            return URI.create(scheme + "://127.0.0.1:" + free.getLocalPort());
        }
    }

    private Process serve(List<String> arguments) throws IOException, InterruptedException {
        Process server = jobs.start(arguments);
        jobs.await(
                "the start of etcd",
                server,
                () -> jobs.hasLogged("ready to serve client requests"));
        return server;
    }

    private void run(String what, List<String> arguments) throws IOException, InterruptedException {
        jobs.finish(what, jobs.start(arguments));
    }

    private List<String> helper(String words) {
        return arguments(flags.line("cli"), jar.toString(), words);
    }

    private List<String> loadGenerator(String words) {
        String classPath = jar + File.pathSeparator + loadGenerators;
        return arguments(flags.line("cli"), classPath, "io.jarnetes.benchmarks." + words);
    }

    private List<String> recorded(String words) {
        return trained("record", words);
    }

    private List<String> trained(String mode, String words) {
        String list =
                switch (cache) {
                    case "up" -> "train_start";
                    case "etcd", "apiserver" -> "train_load";
                    case "etcdctl-tls" -> "etcdctl";
                    default -> cache;
                };
        String options =
                "%s %s -XX:AOTMode=%s -XX:AOTConfiguration=record"
                        .formatted(flags.line(list), flags.line("any_cpu"), mode);
        return arguments(options, jar.toString(), words);
    }

    /** Only the class path may contain spaces. */
    private static List<String> arguments(String options, String classPath, String words) {
        List<String> arguments = new ArrayList<>(List.of(options.split(" ")));
        // As in a launcher, the jar's main class is found through the manifest.
        arguments.addAll(List.of(words.startsWith(MAIN) ? "-jar" : "-cp", classPath));
        arguments.addAll(List.of(words.replace(MAIN + " ", "").split(" ")));
        return arguments;
    }
}
