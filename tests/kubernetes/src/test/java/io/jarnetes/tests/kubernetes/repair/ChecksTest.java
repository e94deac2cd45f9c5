package io.jarnetes.tests.kubernetes.repair;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.challenges.Attempt;
import io.jarnetes.challenges.Challenge;
import io.jarnetes.challenges.files.ChallengeFiles;
import io.jarnetes.challenges.format.Entry;
import io.jarnetes.challenges.format.Folder;
import io.jarnetes.challenges.format.Text;
import io.jarnetes.challenges.goals.Baseline;
import io.jarnetes.challenges.goals.Checks;
import io.jarnetes.challenges.goals.Goals;
import io.jarnetes.challenges.goals.Kinds;
import io.jarnetes.challenges.goals.Outcome;
import io.jarnetes.cluster.observe.Observer;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.launcher.Commands;
import io.jarnetes.launcher.cli.Programs;
import io.jarnetes.tests.support.CaseTest;
import io.jarnetes.tests.support.Cases;
import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Jar;
import io.jarnetes.tests.support.Permissions;
import io.jarnetes.tests.support.TestPorts;
import io.jarnetes.tests.support.Tools;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Plays {@code goals/checks.txt}: the checks of challenges, on one cluster that it damages. */
@Tag("labs")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before the first test
class ChecksTest {

    private static final Path DATA = Checkout.path("tests/kubernetes/src/test/testdata/goals");
    private static final String POD =
            "{apiVersion: v1, kind: Pod, metadata: {name: trial, namespace: shop}, spec: {containers: [{name: a, image: nginx}], %s}}";
    private static final String GOALS =
            """
            - text: Everything works.
              checks:
                - writable: {}
                - members: {equals: 3}
                - running: kube-apiserver
                - ready: {object: deploy/web}
                - unchanged: {object: secret/db, paths: [.data, .data.password]}
            """;

    private final Goals goals = Goals.parse(folder(GOALS).yaml("c.yaml"), folder(GOALS));
    private Path dir;
    private Jar up;
    private Tools tools;
    private Baseline baseline;

    @BeforeAll
    void start(@TempDir Path home) throws IOException {
        dir = home.toRealPath().resolve("jarnetes-data");
        installChallenge();
        up = Jar.start(home, List.of("up", "--ephemeral-ports"));
        up.awaitOutput("\nready in ");
        // The test keeps its own PATH, which has upstream's programs.
        tools =
                Tools.ofEnv(
                        Files.readAllLines(dir.resolve("jarnetes.env")).stream()
                                .filter(line -> line.matches("export (?!PATH)\\w+=.*"))
                                .collect(Collectors.joining("\n")));
        baseline = Baseline.begin(dir, goals);
        Folder objects =
                folder(
                        Map.of(
                                "c.yaml",
                                "objects.yaml",
                                "objects.yaml",
                                Files.readString(DATA.resolve("objects.yaml"))));
        try (Observer observer = Observer.of(dir, Duration.ofMinutes(1))) {
            ApiClient api = observer.api().client();
            for (Entry each : objects.manifests(objects.yaml("c.yaml"))) {
                Eventually.until(
                        each.where(),
                        () -> {
                            baseline.applied(
                                    api.create(
                                                    Kinds.require(Kinds.nameOf(each.object()), api),
                                                    "default",
                                                    each.object())
                                            .tree());
                            return true;
                        });
            }
        }
        baseline.finish();
    }

    /** In a challenge, {@code up} replaces no key, and records how it starts each component. */
    private void installChallenge() throws IOException {
        String definition =
                """
                topic: test
                level: 1
                cluster: {flags: {etcd: {quota-backend-bytes: 8000000}}}
                setup: []
                goals: [{text: It works., checks: [{writable: {}}]}]
                """;
        Folder folder =
                folder(
                        Map.of(
                                Folder.DEFINITION,
                                definition,
                                "task.md",
                                "# Test\nNothing is broken.",
                                "hints.md",
                                "## Hint\nNone.\n".repeat(3),
                                "solution.md",
                                "```sh\ntrue\n```"));
        Attempt.begin(dir, Challenge.read(folder).summary(), "");
        Files.write(ChallengeFiles.definition(dir), folder.zip());
    }

    @AfterAll
    void stop() {
        up.close();
    }

    static Stream<Named<List<String>>> cases() throws IOException {
        Stream<Named<List<String>>> all =
                Stream.of(Files.readString(DATA.resolve("checks.txt")).split("\n== ", -1))
                        .skip(1)
                        .map(text -> text.lines().filter(line -> !line.matches("(#.*)?")).toList())
                        .map(lines -> Named.of(lines.getFirst(), lines.subList(1, lines.size())));
        return Cases.of(all);
    }

    @CaseTest
    @MethodSource
    void cases(List<String> lines) throws Exception {
        String port = String.valueOf(TestPorts.take(1).getFirst());
        for (String line : lines) {
            String[] words = line.replace("PORT", port).split(" ", 2);
            switch (words[0]) {
                case "$" -> {
                    Tools.Result result = shell(words[1]);
                    assertThat(result.status()).as(line + "\n" + result.output()).isZero();
                }
                case "until" -> Eventually.until(line, () -> shell(words[1]).status() == 0);
                case "jarnetes" -> jarnetes(words[1]);
                case "unmet" -> assertThat(whyNot(words[1])).as(line).isPresent();
                default -> await(words[0], words[1]);
            }
        }
        awaitGoals();
    }

    @Test
    void theBaselineIsPrivateAndKnowsItsCluster() throws IOException {
        Path file = ChallengeFiles.folder(dir).resolve("baseline.json");
        String saved = Files.readString(file);
        String key =
                Files.readString(dir.resolve("pki/encryption-config.yaml"))
                        .replaceFirst("(?s).*secret: (.{20}).*", "$1");
        assertThat(Permissions.isPrivate(file)).isTrue();
        assertThat(saved).doesNotContain("swordfish", "c3dvcmRmaXNo", key);
        Files.write(file, Json.bytes(Json.parse(saved).put("cluster", "another")));
        Eventually.until(
                "another cluster",
                () ->
                        String.valueOf(goals.evaluate(dir).getLast().reason())
                                .contains("isn't the cluster"));
        Files.writeString(file, saved);
    }

    @Test
    void anEvaluationLeavesNoThreads() {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        awaitGoals();
        Eventually.until(
                "the end of all clients",
                () ->
                        Thread.getAllStackTraces().keySet().stream()
                                .filter(thread ->
                                        thread.getName().matches("(kube-client|etcdctl).*"))
                                .allMatch(before::contains));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    absent: {object: deploymnet/web}                  | no resource type
                    absent: {object: rols.rbac.authorization.k8s.io/a} | no resource type
                    kept: {object: secret/db, namespace: shop}        | is the namespace right
                    unchanged: {object: secret/db, paths: [.dtaa]}    | selects nothing
                    selects: {object: svc/web, pods-of: pod/db-0}     | is for deployments
                    encryption-keys: {without: kye1}                  | no encryption key
                    """)
    void theSetUpReportsWhatItLacks(String check, String mistake) {
        assertThatThrownBy(() -> whyNot(check)).hasMessageContainingAll("c.yaml:1", mistake);
    }

    private void awaitGoals() {
        Eventually.until(
                "all goals",
                () -> {
                    assertThat(goals.evaluate(dir)).hasSize(2).allMatch(Outcome::met);
                    return true;
                });
    }

    private void await(String verdict, String line) {
        String[] parts = (line + " => ").split(" => ", -1);
        Eventually.until(
                line,
                () -> {
                    Optional<String> reason = whyNot(parts[0]);
                    String found =
                            reason.isEmpty()
                                    ? "holds"
                                    : whyNot("not: {" + parts[0] + "}").isEmpty()
                                            ? "false"
                                            : "unknown";
                    assertThat(found + ": " + reason.orElse(""))
                            .startsWith(verdict)
                            .contains(parts[1]);
                    return true;
                });
    }

    private Optional<String> whyNot(String check) {
        Folder folder = folder(check);
        return Checks.whyNot(Checks.parse(folder.yaml("c.yaml"), folder), dir, baseline)
                .map(Text::english);
    }

    private static Folder folder(Map<String, String> texts) {
        return new Folder(
                "test",
                file ->
                        texts.containsKey(file)
                                ? new ByteArrayInputStream(texts.get(file).getBytes(UTF_8))
                                : null);
    }

    private static Folder folder(String yaml) {
        return folder(
                Map.of(
                        "c.yaml",
                        yaml,
                        "plain.yaml",
                        POD.formatted("hostPID: false"),
                        "host.yaml",
                        POD.formatted("hostPID: true"),
                        "invalid.yaml",
                        POD.formatted("restartPolicy: Often"),
                        "no-account.yaml",
                        POD.formatted("serviceAccountName: gone")));
    }

    /** Retries after kubectl's fixed handshake time-out, because nothing was sent by then. */
    private Tools.Result shell(String command) {
        String script = Tools.PATIENT_ETCDCTL + "cd '" + dir + "' || exit; " + command;
        Tools.Result result = tools.run(script);
        return result.status() != 0 && result.output().contains("TLS handshake timeout")
                ? tools.run(script)
                : result;
    }

    private void jarnetes(String command) throws Exception {
        List<String> words =
                Stream.of(
                                (command.startsWith("pki ") ? command : command + " --data-dir DIR")
                                        .split(" ", -1))
                        .map(word -> word.replace("DIR", dir.toString()))
                        .toList();
        Commands.Result result =
                Commands.run(
                        Objects.requireNonNull(Programs.all().get(words.getFirst())).get(),
                        words.stream().skip(1).toArray(String[]::new));
        assertThat(result.status()).as(result.output()).isZero();
    }
}
