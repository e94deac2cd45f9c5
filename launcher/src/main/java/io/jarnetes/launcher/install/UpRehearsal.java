package io.jarnetes.launcher.install;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.StateFile;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Lease;
import io.jarnetes.launcher.Launcher;
import io.jarnetes.launcher.cli.StatusCommand;
import io.jarnetes.net.client.UrlClient;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.pki.PkiDirectory;
import io.jarnetes.testhost.reset.Snapshots;
import io.jarnetes.text.pem.Pem;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sun.misc.Signal;
import tools.jackson.databind.node.ObjectNode;

/**
 * The training run for the start-up cache of {@code up} and the kube programs. It also runs {@code
 * open}, which uses this cache, and etcdctl, for which this cache stands in. Its argument is a new
 * data directory. It ends when it is done, or earlier if its standard input ends.
 */
final class UpRehearsal {

    private static final long LOOK_NANOS = 20_000_000;
    private static final Pattern ENDPOINT = Pattern.compile("https://[0-9.:]+");
    private static final String NAME = "rehearsal";
    private static final int LEASES = 4;
    private static final int HANDSHAKES = 5;

    /** With the start's own requests, enough to get the most used code of a request compiled. */
    private static final int RENEWALS = 200;

    private static final String DEPLOYMENT =
            """
            {"metadata": {"name": "web"},
             "spec": {"replicas": 2, "selector": {"matchLabels": {"app": "web"}},
               "template": {"metadata": {"labels": {"app": "web"}},
                 "spec": {"containers": [{"name": "web", "image": "nginx"}]}}}}
            """;

    private UpRehearsal() {}

    public static void main(String[] args) {
        Path dir = Path.of(args[0]).toAbsolutePath();
        Thread.ofPlatform().daemon().name(NAME).start(() -> rehearse(dir));
        TrainingProcess.whenInputEnds(() -> Runtime.getRuntime().halt(1));
        Launcher.exitAfter(List.of("up", "--data-dir", args[0], "--ephemeral-ports"));
    }

    private static void rehearse(Path dir) {
        await(() -> StateFile.read(dir).phase().wasReady());
        try {
            Matcher endpoint = ENDPOINT.matcher(Files.readString(DataDirectory.envFile(dir)));
            if (endpoint.find()) {
                PkiDirectory pki = DataDirectory.pki(dir);
                KubeConfig admin = KubeConfig.load(pki.kubeconfig("admin"));
                try (ApiClient api = ApiClient.connect(admin, NAME)) {
                    firstTest(api, pki, endpoint.group());
                    new OperatorRehearsal(api, dir.resolve("pki")).play();
                    heartbeats(api);
                }
                foreignClient(admin.server(), dir.resolve("pki/ca.crt"));
                PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
                status(dir, nowhere);
                String certificates = dir.resolve("pki/etcd").toString();
                EtcdctlRehearsal.play(endpoint.group(), certificates, nowhere, nowhere);
                Path snapshot = dir.resolve("rehearsal.db");
                EtcdctlRehearsal.saveSnapshot(endpoint.group(), certificates, snapshot, nowhere);
                OpenRehearsal.play(snapshot, dir);
            }
            Signal.raise(new Signal("TERM"));
        } catch (Exception e) {
            System.err.println("rehearsal: " + Sentence.of(e));
            // Nobody should wait for a rehearsal that has failed, or for its cache.
            Runtime.getRuntime().halt(1);
        }
    }

    /**
     * This saves {@code status} about a tenth of its CPU time. Its verdict doesn't matter. It
     * releases this process's file locks, which nobody needs.
     */
    private static void status(Path dir, PrintStream out) throws Exception {
        List<String> words = List.of("--data-dir=" + dir);
        new StatusCommand()
                .run(new Invocation(words, Map.of(), out, out, new CompletableFuture<>()));
    }

    /** For clients that aren't ours, such as kubectl, the API server uses another TLS engine. */
    private static void foreignClient(String server, Path ca) throws IOException {
        for (int i = 0; i < HANDSHAKES; i++) {
            try (UrlClient client = new UrlClient(Pem.certificates(ca))) {
                client.get(server + "/livez", "");
            }
        }
    }

    /** What most labs and tests begin with: a snapshot, and a Deployment in a new namespace. */
    private static void firstTest(ApiClient api, PkiDirectory pki, String etcd) throws IOException {
        try (Snapshots snapshots = new Snapshots(List.of(etcd), pki, List.of())) {
            snapshots.save(NAME);
            api.create(Resource.NAMESPACES, "", Json.of("metadata", Json.of("name", NAME)));
            await(() -> api.find(Resource.SERVICE_ACCOUNTS, NAME, "default").isPresent());
            KubeObject web = api.create(Resource.DEPLOYMENTS, NAME, Json.parse(DEPLOYMENT));
            String path = Resource.DEPLOYMENTS.path(web);
            await(() -> Trees.integer(api.get(path), 0, "status", "readyReplicas") == 2);
        }
    }

    /**
     * Rehearses the heartbeats of an idle cluster, which makes 100 idle nodes a tenth cheaper. Code
     * that the training hasn't compiled would run in the interpreter for minutes, and then with the
     * profiling of tier 3 for hours.
     */
    private static void heartbeats(ApiClient api) {
        try (ExecutorService nodes = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < LEASES; i++) {
                ObjectNode lease = Json.of("metadata", Json.of("name", NAME + i));
                nodes.execute(
                        () -> renew(api, api.create(Resource.LEASES, Lease.NODE_NAMESPACE, lease)));
            }
        }
    }

    private static void renew(ApiClient api, KubeObject created) {
        KubeObject lease = created;
        for (int i = 0; i < RENEWALS; i++) {
            ObjectNode next = lease.copy();
            next.withObjectProperty("spec")
                    .put("holderIdentity", NAME)
                    .put("renewTime", KubeObject.microTime(Clock.systemUTC().instant()));
            lease = api.update(Resource.LEASES, next);
        }
    }

    /**
     * Waits without a limit: {@link Jobs} gives up on a run that has become idle. The pauses grow,
     * so that a long wait doesn't look like work.
     */
    static void await(BooleanSupplier condition) {
        for (long pause = LOOK_NANOS; !condition.getAsBoolean(); pause += pause / 100) {
            LockSupport.parkNanos(pause);
        }
    }
}
