package io.jarnetes.status;

import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.directory.Ports;
import io.jarnetes.cluster.observe.Observer;
import io.jarnetes.cluster.state.MemberSlot;
import io.jarnetes.etcd.access.reader.MemberReader;
import io.jarnetes.status.live.LiveFacts;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes down what a diagnosis asks a real cluster, without its paths, ports, IDs and dates. */
public final class Recorder {
    /** Smaller keys are left out of a transcript, because a cluster has hundreds. */
    private static final int LARGE_KEY_BYTES = 20_000;

    private final Map<String, Object> answers = new LinkedHashMap<>();
    private final Observer observer;
    private final Facts live;

    private Recorder(Observer observer) {
        this.observer = observer;
        this.live = LiveFacts.of(observer, Policy.USUAL, true);
    }

    public static Transcript record(Path dir, String comment) {
        try (Observer observer = Observer.of(dir)) {
            Recorder recorder = new Recorder(observer);
            var _ = Diagnosis.of(Transcript.facts(dir, recorder::ask), Transcript.PROMPT);
            // etcd lists its members by their random IDs.
            recorder.answers.replace(
                    "list",
                    recorder.live.etcd().list().stream()
                            .sorted(Comparator.comparing(MemberReader.Listed::name))
                            .toList());
            StringBuilder text = new StringBuilder();
            recorder.answers.forEach((question, answer) ->
                    text.append(
                            question
                                    + " = "
                                    + Transcript.JSON.writeValueAsString(shortened(answer))
                                    + "\n"));
            return new Transcript("# " + comment + "\n" + recorder.neutral(text.toString()));
        }
    }

    private Object ask(String question, Method method, Object[] args)
            throws ReflectiveOperationException {
        Object answer = answers.get(question);
        if (answer == null) {
            Object part =
                    Stream.of(live.cluster(), live.etcd(), live.api())
                            .filter(method.getDeclaringClass()::isInstance)
                            .findFirst()
                            .orElseThrow();
            answer = method.invoke(part, args);
            answers.put(question, answer);
        }
        return answer;
    }

    private static Object shortened(Object answer) {
        if (answer instanceof EtcdFacts.Content content) {
            Map<String, Integer> large = new TreeMap<>(content.bytesByKey());
            large.entrySet().removeIf(key -> key.getValue() < LARGE_KEY_BYTES);
            return new EtcdFacts.Content(content.compacted(), large, content.error());
        }
        return answer;
    }

    private String neutral(String recorded) {
        Ports ports = observer.lines().ports();
        Map<String, String> numbers = new HashMap<>();
        numbers.put("127.0.0.1:" + ports.apiserver(), "127.0.0.1:6443");
        numbers.put("127.0.0.1:" + ports.controllerManager(), "127.0.0.1:10257");
        numbers.put("127.0.0.1:" + ports.scheduler(), "127.0.0.1:10259");
        for (MemberSlot slot : ports.members()) {
            numbers.put("127.0.0.1:" + slot.clientPort(), "127.0.0.1:2379" + slot.number());
            numbers.put("127.0.0.1:" + slot.peerPort(), "127.0.0.1:2380" + slot.number());
        }
        String text =
                Pattern.compile("127\\.0\\.0\\.1:\\d+")
                        .matcher(recorded)
                        .replaceAll(
                                address -> numbers.getOrDefault(address.group(), "127.0.0.1:9999"));
        for (MemberReader.Listed member : live.etcd().list()) {
            String id =
                    member.name().isEmpty()
                            ? "9"
                            : String.valueOf(MemberSlot.numberOf(member.name()));
            text =
                    text.replace(String.valueOf(member.id()), id)
                            .replace(Long.toHexString(member.id()), id);
        }
        return text.replace(live.dir().toString(), Transcript.DIR)
                .replace(live.dir().resolveSibling("").toString(), "")
                .replace(observer.identity(), "ours")
                .replaceAll("saved-value-\\w+", "saved-value-1")
                .replaceAll("\"version\":\"v?\\d[^\"]*\"", "\"version\":\"known\"")
                .replaceAll("(modifiedMillis .*) = \\d+", "$1 = 1000")
                .replaceAll("\\d{4}-\\d\\d-\\d\\d", "2000-01-01")
                .replaceAll("(?<=2000-01-01[T ])\\d\\d:[\\d:.]*\\d", "00:00:00");
    }
}
