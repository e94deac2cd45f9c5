package io.jarnetes.launcher;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.Program;
import io.jarnetes.cluster.manifests.Manifest;
import io.jarnetes.cluster.manifests.ManifestReview;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.network.ApiProbe;
import io.jarnetes.cluster.observe.Observer;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.ComponentOptions;
import io.jarnetes.cluster.state.ComponentStatus;
import io.jarnetes.cluster.state.ComponentStatus.State;
import io.jarnetes.cluster.staticpods.StaticPods;
import io.jarnetes.cluster.up.ClusterSetup;
import io.jarnetes.cluster.up.RunningCluster;
import io.jarnetes.cluster.up.StartPlan;
import io.jarnetes.etcd.ctl.etcdctl.EtcdctlProgram;
import io.jarnetes.etcd.ctl.etcdutl.EtcdutlProgram;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.simulated.WorkerAdvice;
import io.jarnetes.launcher.cli.UpTools;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.manifests.Edit;
import io.jarnetes.tests.support.manifests.EditTable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Plays {@link EditTable} on static Pods, and compares with a real kubelet's recorded answers. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the edits put paths into YAML without quotes")
@SuppressWarnings("NullAway.Init") // set before each test
@Tag("slow")
class UpEditsTest {

    private static final String ETCD = "etcd-1";

    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(90);

    /** Each look costs a TLS handshake, which takes the processor from the components. */
    private static final Duration ANSWER_PAUSE = Duration.ofMillis(100);

    /** A Lease is renewed at once, and isn't lost on a busy machine. */
    private static final List<String> ELECTION =
            List.of(
                    "leader-elect-retry-period=200ms",
                    "leader-elect-renew-deadline=120s",
                    "leader-elect-lease-duration=300s");

    /** What a program logs when it runs, but can't work. Without this, it may only be starting. */
    private static final Pattern STUCK = Pattern.compile("Waiting for etcd|leases.* is forbidden");

    /**
     * The edits that only a container would fail on, each with a part of our reason to refuse it.
     */
    private static final Map<String, String> REFUSED =
            Map.ofEntries(
                    entry("liveness-probe-on-a-wrong-port", "the livenessProbe has a port"),
                    entry("readiness-probe-on-a-wrong-port", "the readinessProbe has a port"),
                    entry("corrected-beside-a-backup", "yaml~ has another version"),
                    entry("kubeconfig-outside-the-volumes", "at the path of --kubeconfig"),
                    entry("volume-without-a-mount", "at the path of --kubeconfig"),
                    entry("file-with-the-type-of-a-folder", "the volume mine"),
                    entry("folder-with-the-type-of-a-file", "the volume mine"),
                    entry("missing-file", "the volume mine"),
                    entry("file-to-create-in-a-missing-folder", "the volume mine"),
                    entry("wrong-image", "no such image"),
                    entry("no-host-network", "set hostNetwork"),
                    entry("request-above-the-node", "enough resource: cpu"),
                    entry("selector-of-another-node", "affinity/selector"),
                    entry("not-root", "remove runAsUser"),
                    entry("audit-policy-outside-the-volumes", "at the path of --audit-policy-file"),
                    entry("audit-log-in-a-read-only-volume", "--audit-log-path is in a read-only"),
                    entry("peer-ca-of-kubernetes", "at the path of --peer-trusted-ca-file"),
                    entry("read-only-data", "--data-dir is in a read-only"),
                    entry("restored-flag-only", "at the path of --data-dir"));

    private final Queue<String> notices = new ConcurrentLinkedQueue<>();

    @TempDir Path top;
    private Manifests manifests;
    private RunningCluster cluster;
    private Map<String, String> variables;

    @BeforeEach
    void start() throws IOException {
        Path dir = top.toRealPath().resolve("data");
        manifests = new Manifests(dir);
        Map<String, List<String>> args =
                Map.of("kube-scheduler", ELECTION, "kube-controller-manager", ELECTION);
        ClusterSpec spec =
                ClusterSpec.ephemeral(dir)
                        .withMembers(1)
                        .withComponents(new ComponentOptions(false, args, true))
                        .with(draft -> draft.staticPods = true);
        StartPlan plan = new StartPlan(spec, UpTools.of(spec, null, WorkerAdvice.LAB));
        Progress progress =
                new Progress() {
                    @Override
                    public void up(String what, String detail) {}

                    @Override
                    public void notice(String sentence) {
                        notices.add(sentence);
                    }
                };
        cluster = ClusterSetup.start(plan, progress, new CompletableFuture<>());

        Path pki = dir.resolve("pki");
        Path outside = Files.createDirectory(dir.resolveSibling("outside"));
        Files.copy(cluster.kubeconfig(), outside.resolve("admin.conf"));
        Files.copy(cluster.kubeconfig(), pki.resolve("admin-copy.conf"));
        Files.writeString(
                outside.resolve("policy.yaml"),
                "{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: None}]}");
        variables =
                Map.of(
                        "pki", pki.toString(),
                        "outside", outside.toString(),
                        "data", dir.resolve(ETCD).toString(),
                        "client-url", flag(ETCD, "advertise-client-urls"),
                        "peer-url", flag(ETCD, "initial-advertise-peer-urls"),
                        "scheduler-port", flag("kube-scheduler", "secure-port"));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void editsOfTheClients() throws Exception {
        EditTable.playTogether(EditTable.CLIENTS, this::play);
    }

    @Test
    void editsOfTheServers() throws Exception {
        String pki = variables.get("pki") + "/etcd/";
        String backup = top.resolve("backup.db").toString();
        run(
                new EtcdctlProgram(InputStream.nullInputStream()),
                "--endpoints=" + variables.get("client-url"),
                "--cacert=" + pki + "ca.crt",
                "--cert=" + pki + "healthcheck-client.crt",
                "--key=" + pki + "healthcheck-client.key",
                "--dial-timeout=1m",
                "snapshot",
                "save",
                backup);
        String restored = "--data-dir=" + variables.get("outside") + "/restored";
        run(new EtcdutlProgram(), "snapshot", "restore", backup, restored);
        for (String pod : EditTable.SERVERS) {
            play(pod, EditTable.of(pod));
        }
    }

    private static void run(Program program, String... words) throws Exception {
        Commands.Result result = Commands.run(program, words);
        assertThat(result.status()).as(result.output()).isZero();
    }

    private String flag(String component, String name) {
        return manifests.find(component).orElseThrow().value(name);
    }

    private void play(String pod, List<Edit> edits) throws IOException {
        Path file = manifests.folder().resolve(pod + ".yaml");
        String first = pod.equals("web") ? Edit.WEB : Files.readString(file);
        StaticPods pods = Objects.requireNonNull(cluster.staticPods());
        Set<String> saved = Set.of(pod + ".yaml");
        Edit undo = new Edit(pod, "undone-" + pod, List.of(), "", "works ready", "", false);
        for (Edit edit : Stream.concat(edits.stream(), Stream.of(undo)).toList()) {
            Map<String, byte[]> files = edit.apply(first, variables);
            int logged = log(edit).length();
            if (edit.equals(undo)) {
                // One edit of each Pod is left to the timer, like the edits of a user.
                save(pod, files, saved);
                pods.awaitEdits();
            } else {
                saveAndApply(pods, pod, files, saved);
                if (expected(edit).endsWith("hidden") && hasValidManifest(edit)) {
                    // A poll period gives the node time to create a mirror that mustn't appear.
                    pods.awaitEdits();
                }
            }
            saved = files.keySet();
            Instant since = Instant.now();
            Eventually.until(
                    edit.name(),
                    ANSWER_LIMIT,
                    ANSWER_PAUSE,
                    () -> {
                        assertThat(answer(edit, since, logged)).isEqualTo(expected(edit));
                        return true;
                    });
            if (!edit.equals(undo)) {
                checkWhatIsSaid(edit, saved);
            }
        }
    }

    /** Synchronized, so that no other Pod's thread applies half of an edit with several files. */
    private synchronized void saveAndApply(
            StaticPods pods, String pod, Map<String, byte[]> files, Set<String> before)
            throws IOException {
        save(pod, files, before);
        pods.applyEdits();
    }

    private synchronized void save(String pod, Map<String, byte[]> files, Set<String> before)
            throws IOException {
        for (Map.Entry<String, byte[]> each : files.entrySet()) {
            Path part = Files.write(top.resolve(pod), each.getValue());
            Files.move(part, manifests.folder().resolve(each.getKey()), ATOMIC_MOVE);
        }
        for (String name : before) {
            if (!files.containsKey(name)) {
                Files.deleteIfExists(manifests.folder().resolve(name));
            }
        }
    }

    private boolean hasValidManifest(Edit edit) {
        return Manifests.chosen(manifests.files()).values().stream()
                .filter(Manifest::isValid)
                .anyMatch(each -> edit.name().equals(KubeObject.of(each.pod()).label("edit")));
    }

    private void checkWhatIsSaid(Edit edit, Set<String> files) {
        List<String> components =
                cluster.control().components().statuses().stream()
                        .map(ComponentStatus::name)
                        .toList();
        List<String> warnings =
                new ManifestReview(manifests)
                        .warnings(manifests.files(), components).stream()
                                .filter(text ->
                                        files.stream()
                                                .anyMatch(name ->
                                                        text.startsWith("manifests/" + name + ":")))
                                .toList();
        assertThat(notices).as(edit.name()).containsAll(warnings);
        String reason = status(edit).map(ComponentStatus::lastReason).orElse("");
        if (REFUSED.containsKey(edit.name())) {
            assertThat(edit.kubelet()).as(edit.name()).isNotEqualTo("works ready");
            assertThat(reason).as(edit.name()).contains(REFUSED.get(edit.name()));
            assertThat(warnings).as(edit.name()).isEmpty();
        } else if (edit.warns().isEmpty()) {
            assertThat(warnings).as(edit.name()).isEmpty();
            assertThat(edit.kubelet())
                    .as("%s needs a warning", edit.name())
                    .isIn(edit.up(), edit.up().replace("idles hidden", "fails hidden"));
        } else {
            assertThat(warnings + reason).as(edit.name()).contains(edit.warns());
        }
        assertThat(expected(edit).equals("works ready") && !edit.kubelet().equals("works ready"))
                .as("%s works, but not under a kubelet", edit.name())
                .isFalse();
    }

    private static String expected(Edit edit) {
        if (!REFUSED.containsKey(edit.name())) {
            return edit.up();
        }
        return EditTable.SERVERS.contains(edit.pod()) ? "fails hidden" : "fails unready";
    }

    private static String component(Edit edit) {
        return edit.pod().equals("etcd") ? ETCD : edit.pod();
    }

    private Optional<ComponentStatus> status(Edit edit) {
        return cluster.control().components().statuses().stream()
                .filter(each -> each.name().equals(component(edit)))
                .findFirst();
    }

    private String log(Edit edit) throws IOException {
        Path file = manifests.dir().resolve("logs").resolve(component(edit) + ".log");
        return Files.exists(file) ? Files.readString(file, ISO_8859_1) : "";
    }

    private String answer(Edit edit, Instant since, int logged) throws IOException {
        try (Observer observer = Observer.of(manifests.dir())) {
            String pod =
                    observer
                            .get("/api/v1/pods?labelSelector=edit%3D" + edit.name())
                            .items()
                            .stream()
                            .map(tree -> new Pod(KubeObject.of(tree)).conditionTrue("Ready"))
                            .map(ready -> ready ? "ready" : "unready")
                            .findFirst()
                            .orElse("hidden");
            // Nothing but its Pod shows whether a simulated program runs.
            boolean runs =
                    status(edit)
                            .map(status -> status.state() == State.RUNNING)
                            .orElse(pod.equals("ready"));
            if (!runs || works(edit, observer, since)) {
                return (runs ? "works " : "fails ") + pod;
            }
            return (STUCK.matcher(log(edit)).find(logged) ? "idles " : "starts ") + pod;
        }
    }

    private static boolean works(Edit edit, Observer observer, Instant since) {
        return edit.pod().equals("web")
                || (EditTable.SERVERS.contains(edit.pod())
                        ? observer.get(ApiProbe.READY).ok()
                        : observer.isRenewed(edit.pod(), since));
    }
}
