package io.jarnetes.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.cluster.advice.Finding;
import io.jarnetes.status.ModelData.Flaw;
import io.jarnetes.status.ModelDisk.Copy;
import io.jarnetes.tests.support.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Following the advice never loses data: the pure diagnosis repairs a {@link ModelCluster}. {@code
 * RepairPropertyTest} has the exact property.
 *
 * <p>Each copy is a list of writes, so the test doesn't ask {@code DataChoice} what to expect. The
 * model supplies each copy's origin and state as facts, so only real clusters test the code that
 * reads them from files.
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the model has Unix paths")
@Tag("random")
class RepairModelTest {

    private static final int SEEDS = 2000;
    private static final int MOST_REPAIRS = 12;
    private static final Pattern PATH = Pattern.compile(Transcript.DIR + "(/[\\w-]+)+(\\.zip)?");

    private final Map<String, Object> healthyAnswers = new HashMap<>();

    @Test
    void followingTheAdviceLosesNothing() {
        Seeds.range(SEEDS, 5 * SEEDS).forEach(this::play);
    }

    void play(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        ModelHistory history = new ModelHistory(random);
        try {
            history.play();
            check(history, random.nextBoolean());
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(
                    "with -Dseed=" + seed + ":\n" + String.join("\n", history.log), e);
        }
    }

    private void check(ModelHistory history, boolean pastesAll) {
        ModelCluster model = history.model;
        Set<Integer> readable = writes(model, (_, _) -> true);
        Set<Integer> restorable =
                writes(
                        model,
                        (place, copy) ->
                                copy.restorable() && history.presentPlaces.contains(place));
        List<String> sentences = new ArrayList<>();

        List<Finding> left = follow(history, pastesAll, sentences);
        if (model.serves()
                && model.has(Flaw.OVERWRITTEN)
                && !model.data().writes().contains(ModelData.FIRST_WRITE)) {
            history.log.add("the user gives up the object whose good value has left the history");
            restorable.remove(ModelData.FIRST_WRITE);
            model.commit(data -> data.without(Flaw.OVERWRITTEN));
            left = follow(history, pastesAll, sentences);
        }

        assertThat(writes(model, (_, _) -> true)).as("what can be read").containsAll(readable);
        if (!restorable.isEmpty()) {
            assertThat(left).as("the findings that are left beside an intact copy").isEmpty();
        }
        List<Integer> kept = left.isEmpty() ? model.data().writes() : List.of();
        assertThat(kept)
                .as("no undone or foreign write is in the cluster")
                .isSubsetOf(history.acknowledged);
        assertThat(restorable)
                .as("the writes of intact copies are in the cluster")
                .isSubsetOf(kept);
        readable.retainAll(history.acknowledged);
        readable.removeAll(kept);
        assertThat(readable)
                .as("status has named where the missing writes are")
                .isSubsetOf(namedWrites(model.disk, sentences));
        if (left.isEmpty()) {
            assertThat(model.data().flaws())
                    .isSubsetOf(Flaw.LARGE_OBJECTS, Flaw.LARGE_HISTORY, Flaw.AUTHENTICATION);
            assertThat(model.flags).contains(ModelCluster.KEYS);
            assertThat(model.members)
                    .allMatch(each -> each.runs() && model.disk.exists(each.folder));
        }
    }

    /**
     * Types the commands until there are none, and returns the last findings.
     *
     * @param pastesAll whether to type the commands of all findings, or ask again after the first
     * @param sentences gets the effects of all findings
     */
    private List<Finding> follow(ModelHistory history, boolean pastesAll, List<String> sentences) {
        Facts facts = new ModelFacts(history.model).facts(healthyAnswers);
        List<String> followed = new ArrayList<>();
        while (true) {
            List<Finding> findings = Diagnosis.of(facts, Transcript.PROMPT).findings();
            for (Finding finding : findings) {
                history.log.add(finding.text(Transcript.PROMPT));
                sentences.addAll(finding.effects());
            }
            List<Finding> repairs =
                    findings.stream().filter(each -> !each.commands().isEmpty()).toList();
            if (repairs.isEmpty()) {
                return findings;
            }
            for (Finding repair : pastesAll ? repairs : repairs.subList(0, 1)) {
                assertThat(followed)
                        .as("advice repeats")
                        .doesNotContain(repair.cause())
                        .hasSizeLessThan(MOST_REPAIRS);
                followed.add(repair.cause());
                repair.commands().forEach(history::type);
            }
        }
    }

    /** The writes that are now in the places that these sentences offer to read or restore. */
    private static List<Integer> namedWrites(ModelDisk disk, List<String> sentences) {
        List<Path> paths =
                sentences.stream()
                        .filter(each ->
                                each.contains("good value")
                                        || each.contains("--salvage")
                                        || each.contains("snapshot restore"))
                        .flatMap(each -> PATH.matcher(each).results())
                        .map(match -> disk.resolve(match.group()))
                        .toList();
        return disk.copies.entrySet().stream()
                .filter(copy -> paths.stream().anyMatch(path -> names(path, copy.getKey())))
                .flatMap(copy -> copy.getValue().data().writes().stream())
                .toList();
    }

    private static boolean names(Path path, Path place) {
        return path.startsWith(place) || place.startsWith(path);
    }

    /** The writes in the running members, and in these copies. */
    private static Set<Integer> writes(ModelCluster model, BiPredicate<Path, Copy> counts) {
        Set<Integer> writes = new TreeSet<>();
        model.running().forEach(member -> writes.addAll(member.data.writes()));
        model.disk.copies.forEach((place, copy) -> {
            if (counts.test(place, copy)) {
                writes.addAll(copy.data().writes());
            }
        });
        return writes;
    }
}
