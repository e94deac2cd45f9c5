package io.jarnetes.tests.kubernetes.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.status.Recorder;
import io.jarnetes.status.Transcript;
import io.jarnetes.tests.support.CaseTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/**
 * Does each kind of damage in {@code damage.txt} to a cluster of its own, and repairs it with the
 * commands that {@code status} prints. With {@code -Drecord=true}, it also writes the transcripts
 * that the quick tests replay.
 *
 * <p>Each is tried with and without a restart. Afterwards, a new Deployment must become ready, and
 * the old objects must be there.
 *
 * <p>A recording replaces paths, ports, members' IDs and dates, and leaves out small keys.
 */
@Tag("labs")
class DamageTest {

    private static final String OLD_OBJECTS =
            "kubectl get deployment/old secret/old -o 'jsonpath={..uid} {..data}'";

    @TempDir static Path home;

    static Stream<Named<Future<?>>> startedCases() throws IOException {
        List<Named<Callable<?>>> cases = new ArrayList<>();
        for (Damage damage : Damage.all()) {
            for (boolean restart : List.of(false, true)) {
                if (!damage.finding(restart).equals("refused")) {
                    String name = damage.name() + (restart ? ", restarted" : ", running");
                    cases.add(Named.of(name, () -> play(name, damage, restart)));
                }
            }
        }
        return SideBySide.start(cases.stream());
    }

    @CaseTest
    @MethodSource("startedCases")
    void theCommandsOfStatusRepairIt(Future<?> result) throws Exception {
        result.get();
    }

    @Test
    void pkiRepairWarnsOfARestartOnlyIfAKeyIsLost() throws Exception {
        String damage = "rm \"$D/pki/kube-scheduler.kubeconfig\"";
        String repair = "jarnetes pki repair --data-dir \"$D\"";
        String warning = "save them before any restart";
        Lab lab = new Lab(home, List.of());
        try {
            lab.start();
            lab.connect();
            lab.type("kubectl create secret generic old --from-literal=a=b");
            lab.type(damage);
            assertThat(lab.type(repair)).contains("member restart").doesNotContain(warning);
            lab.type("rm \"$D\"/pki/*encryption-config*");
            assertThat(lab.type(repair)).containsSubsequence(warning, "member restart");
        } finally {
            lab.delete();
        }
    }

    private static String play(String name, Damage damage, boolean restart) throws IOException {
        Lab lab = new Lab(home, damage.flags());
        try {
            typeField(lab, damage, "before");
            lab.start();
            lab.connect();
            lab.type("kubectl create secret generic old --from-literal=a=b");
            lab.deploy("old");
            lab.until("the new cluster is healthy", () -> lab.findings().isEmpty());
            damageAndRepair(lab, oldObjects(lab), damage, restart);
            return name;
        } catch (Exception | AssertionError e) {
            throw new AssertionError(name, e);
        } finally {
            lab.delete();
        }
    }

    private static void damageAndRepair(Lab lab, String oldObjects, Damage damage, boolean restart)
            throws Exception {
        for (String command : damage.commands()) {
            lab.type(command);
        }
        if (restart) {
            lab.restart();
        }
        String expected = damage.finding(restart);
        if (Boolean.getBoolean("record") && !(restart && expected.equals(Damage.NOTHING))) {
            record(
                    lab,
                    damage.name() + (restart ? ", restarted" : ""),
                    expected,
                    damage.field("says"));
        }
        if (expected.equals(Damage.NOTHING)) {
            assertThat(lab.upSays("Cause: ")).as("%s", lab).isFalse();
            lab.until(
                    "status says " + damage.field("says"),
                    () ->
                            lab.findings().isEmpty()
                                    && lab.status().toString().contains(damage.field("says")));
            typeField(lab, damage, "repair");
        } else {
            repair(lab, expected, damage.field("says"));
            if (!damage.field("decide").isEmpty()) {
                decide(lab, Pattern.compile(damage.field("decide")));
            }
            if (!damage.field("then").isEmpty()) {
                repair(lab, damage.field("then"), "");
            }
            typeField(lab, damage, "repair");
            lab.until("status is healthy", () -> lab.findings().isEmpty());
        }
        lab.connect();
        lab.deploy("new");
        typeField(lab, damage, "check");
        if (!restart) {
            typeField(lab, damage, "rescued");
        }
        if (damage.field("loses").isEmpty()) {
            assertThat(oldObjects(lab)).isEqualTo(oldObjects);
        }
    }

    /** Writes the transcript, as soon as its replay gives what is expected of {@code status}. */
    private static void record(Lab lab, String name, String expected, String says)
            throws Exception {
        lab.until(
                "the transcript has " + expected,
                () -> {
                    Transcript transcript = Recorder.record(lab.dir(), "Recorded: " + name);
                    String first =
                            transcript.diagnosis().findings().stream()
                                    .map(each -> each.kind() + " " + each.cause())
                                    .findFirst()
                                    .orElse(Damage.NOTHING);
                    String text = transcript.text();
                    boolean fits = first.matches(expected + ".*") && text.contains(says);
                    if (fits) {
                        Files.writeString(Transcript.file(name), text);
                    }
                    return fits;
                });
    }

    /** Waits for a finding, and types its commands. */
    private static void repair(Lab lab, String expected, String says) throws Exception {
        lab.until(
                "status finds " + expected,
                () ->
                        lab.findings().stream()
                                        .limit(1)
                                        .anyMatch(first -> is(first, expected) && isComplete(first))
                                && lab.status().toString().contains(says));
        for (JsonNode finding : Trees.items(lab.status(), "findings")) {
            if (is(finding, expected)) {
                lab.newShell();
                for (String command : Trees.texts(finding, "commands")) {
                    lab.type(command);
                }
            }
        }
    }

    private static void decide(Lab lab, Pattern wanted) throws Exception {
        List<String> steps =
                Lab.quoted(Trees.items(lab.status(), "findings").getFirst()).stream()
                        .filter(wanted.asPredicate())
                        .toList();
        assertThat(steps).as("the steps with %s in %s", wanted, lab).isNotEmpty();
        lab.connect();
        for (String step : steps) {
            if (step.matches(".*kubectl .*saved-secrets.*")) {
                // The sentences say to wait for the API server before these steps.
                lab.until(
                        "kubectl connects",
                        () -> lab.attempt("kubectl get --raw /readyz").status() == 0);
            }
            lab.type(step);
        }
    }

    private static void typeField(Lab lab, Damage damage, String field) throws Exception {
        if (!damage.field(field).isEmpty()) {
            lab.type(damage.field(field));
        }
    }

    /** kubectl may log failed requests for discovery before its result. */
    private static String oldObjects(Lab lab) throws Exception {
        return lab.type(OLD_OBJECTS).lines().toList().getLast();
    }

    /** If etcd answers too late, {@code status} knows the cause, but not yet the whole repair. */
    private static boolean isComplete(JsonNode finding) {
        return !finding.toString().matches(".*(prints the commands|its keys can't be read).*");
    }

    private static boolean is(JsonNode finding, String expected) {
        return (Trees.text(finding, "kind") + " " + Trees.text(finding, "cause"))
                .matches(expected + ".*");
    }
}
