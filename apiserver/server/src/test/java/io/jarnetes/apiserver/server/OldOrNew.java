package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Checks that questions get the answer from before a change or that from after it, never a third.
 */
public final class OldOrNew {

    private static final int ASKERS = 3;

    private OldOrNew() {}

    /** Returns when the change has taken effect. */
    @FunctionalInterface
    public interface Change {
        void make() throws Exception;
    }

    /**
     * Asks all questions before and after the change, and again and again while it is made.
     *
     * @param questions by name; each changes nothing, and at least one must notice the change
     */
    public static void check(Map<String, Callable<String>> questions, Change change)
            throws Exception {
        List<String> names = List.copyOf(new TreeSet<>(questions.keySet()));
        Map<String, String> before = answers(questions);
        Set<Map.Entry<String, String>> during = ConcurrentHashMap.newKeySet();
        AtomicBoolean done = new AtomicBoolean();
        AtomicInteger turn = new AtomicInteger();
        try (ExecutorService askers = Executors.newFixedThreadPool(ASKERS)) {
            for (int i = 0; i < ASKERS; i++) {
                askers.execute(() -> {
                    do {
                        String name =
                                names.get(Math.floorMod(turn.getAndIncrement(), names.size()));
                        during.add(
                                Map.entry(
                                        name, answer(Objects.requireNonNull(questions.get(name)))));
                        Thread.yield();
                    } while (!done.get());
                });
            }
            try {
                change.make();
            } finally {
                done.set(true);
            }
        }
        Map<String, String> after = answers(questions);
        assertThat(after).isNotEqualTo(before);
        for (Map.Entry<String, String> each : during) {
            assertThat(each.getValue())
                    .as(each.getKey())
                    .isIn(before.get(each.getKey()), after.get(each.getKey()));
        }
    }

    private static Map<String, String> answers(Map<String, Callable<String>> questions)
            throws Exception {
        Map<String, String> answers = new TreeMap<>();
        for (Map.Entry<String, Callable<String>> each : questions.entrySet()) {
            answers.put(each.getKey(), each.getValue().call());
        }
        return answers;
    }

    private static String answer(Callable<String> question) {
        try {
            return question.call();
        } catch (Exception | AssertionError e) {
            return e.toString();
        }
    }
}
