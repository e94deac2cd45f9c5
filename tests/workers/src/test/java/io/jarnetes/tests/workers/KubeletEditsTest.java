package io.jarnetes.tests.workers;

import static io.jarnetes.tests.workers.WorkerLab.quoted;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.CaseTest;
import io.jarnetes.tests.support.Cases;
import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.manifests.Edit;
import io.jarnetes.tests.support.manifests.EditTable;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays {@link EditTable} under the real kubelet of the exam lab. With {@code -Drewrite=true}, it
 * records the answers that differ.
 *
 * <p>{@code UpEditsTest} replays the answers on {@code up}. In both, {@code -Dedit=PATTERN} chooses
 * edits by name.
 */
@Tag("workers")
class KubeletEditsTest {

    private static final Map<String, String> VARIABLES =
            Map.of(
                    "pki", "/etc/kubernetes/pki",
                    "outside", "/opt/outside",
                    "data", "/var/lib/etcd",
                    "client-url", "https://127.0.0.1:2379",
                    "peer-url", "https://127.0.0.1:2380",
                    "scheduler-port", "10259");

    private final Queue<String> differences = new ConcurrentLinkedQueue<>();

    /** Every {@link #count}th edit of these Pods, so that no case takes too long. */
    record Part(List<String> pods, int index, int count) {}

    static Stream<Named<Part>> parts() {
        return Cases.of(
                Stream.of(
                                split("clients", EditTable.CLIENTS, 4),
                                split("kube-apiserver", List.of("kube-apiserver"), 1),
                                split("etcd", List.of("etcd"), 1))
                        .flatMap(List::stream));
    }

    private static List<Named<Part>> split(String name, List<String> pods, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> Named.of(name + "-" + (i + 1), new Part(pods, i, count)))
                .toList();
    }

    @CaseTest
    @MethodSource("parts")
    void theKubeletAnswersAsRecorded(Part part) throws Exception {
        try (ExamLab lab = new ExamLab()) {
            lab.onHost(ExamLab.UP);
            onNode(lab, "prepare");
            EditTable.playTogether(
                    part.pods(),
                    (pod, edits) ->
                            play(
                                    lab,
                                    pod,
                                    IntStream.range(0, edits.size())
                                            .filter(i -> i % part.count() == part.index())
                                            .mapToObj(edits::get)
                                            .toList()));
        }
        assertThat(differences).isEmpty();
    }

    private void play(ExamLab lab, String pod, List<Edit> edits) throws IOException {
        String first = pod.equals("web") ? Edit.WEB : onNode(lab, "cat ~/" + pod + ".yaml");
        String saved = pod + ".yaml";
        for (Edit edit : edits) {
            Map<String, byte[]> files = edit.apply(first, VARIABLES);
            StringBuilder script = new StringBuilder("remove " + pod + " " + saved + "\n");
            files.forEach((name, bytes) ->
                    script.append(
                            "save %s %s %s\n"
                                    .formatted(
                                            pod, name, Base64.getEncoder().encodeToString(bytes))));
            saved = String.join(" ", files.keySet());
            script.append("answer %s %s '%s'".formatted(pod, edit.name(), edit.kubelet()));
            String answer = onNode(lab, script.toString()).strip();
            if (!answer.equals(edit.kubelet())) {
                differs(edit, answer);
            }
        }
    }

    private void differs(Edit edit, String answer) throws IOException {
        if (Boolean.getBoolean("rewrite")) {
            EditTable.record(edit, answer);
        } else {
            differences.add("%s: %s, not %s".formatted(edit.name(), answer, edit.kubelet()));
        }
    }

    private static String onNode(ExamLab lab, String script) throws IOException {
        String functions =
                Files.readString(ExamLab.TRANSCRIPTS.resolve("functions.bash"))
                        + Files.readString(
                                Checkout.path(EditTable.FILE).resolveSibling("observe.bash"));
        return lab.onHost(
                "docker compose exec -T controlplane bash -c "
                        + quoted(functions + "set -e\n" + script));
    }
}
