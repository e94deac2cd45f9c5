package io.jarnetes.tests.support.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScenariosTest {

    private static final int USUAL = 3;
    private static final int SECONDS = 10;
    private static final List<Feature> FEATURES =
            List.of(
                    new Feature("ours", USUAL, SECONDS, List.of("code")),
                    new Feature("other", USUAL, SECONDS, List.of("code2")));
    private static final List<Scenario<Integer>> CASES =
            IntStream.range(0, 30)
                    .mapToObj(i -> Scenario.in("cases/" + i, "case " + i, i))
                    .toList();

    @TempDir Path before;
    @TempDir Path now;

    private String seed = "1a2b";
    private Optional<Pattern> wanted = Optional.empty();
    private List<String> passed = List.of();

    private Changes changes(String... files) {
        return new Changes(List.of(files), before, now);
    }

    private List<Integer> chosenAfter(String... changed) {
        Scenarios run = new Scenarios(FEATURES, changes(changed), seed, wanted, passed);
        return run.reasons("ours", CASES).entrySet().stream()
                .filter(entry -> entry.getValue().runs())
                .map(entry -> entry.getKey().argument())
                .toList();
    }

    @Test
    void everyChangedCaseRunsWhateverTheSeed() {
        for (int i = 0; i < 20; i++) {
            seed = String.valueOf(i);
            assertThat(chosenAfter("cases/7/task.md")).hasSize(USUAL).contains(7);
            assertThat(chosenAfter("cases/7", "cases/12/a", "cases/29/a/b"))
                    .containsExactly(7, 12, 29);
        }
    }

    @Test
    void changedFeaturesGetMostOfTheSameTime() {
        assertThat(chosenAfter()).hasSize(USUAL);
        assertThat(chosenAfter("code2/A.java")).hasSize(1);
        assertThat(chosenAfter("code/A.java", "unrelated")).hasSize(2 * USUAL - 1);
        assertThat(chosenAfter("code/A.java", "code2/A.java")).hasSize(USUAL);
    }

    @Test
    void aPartOfACaseRunsWithSomeSeeds() {
        Set<Integer> sizes = new HashSet<>();
        for (int i = 0; i < 20; i++) {
            seed = String.valueOf(i);
            sizes.add(chosenAfter("code/A.java", "code2/A.java", "code2/B.java").size());
        }
        assertThat(sizes).containsOnly(2, 3);
    }

    @Test
    void aPatternReplacesTheChoice() {
        wanted = Optional.of(Pattern.compile("5$"));
        assertThat(chosenAfter("cases/7")).containsExactly(5, 15, 25);
    }

    @Test
    void aResumedRunLeavesOutWhatHasPassed() {
        seed = "all";
        passed = List.of("ours: case 3", "other: case 4");
        assertThat(chosenAfter()).hasSize(CASES.size() - 1).doesNotContain(3);
    }

    @Test
    void aCaseInJavaChangesWithItsClass() {
        Changes changes = changes("a/io/jarnetes/tests/support/scenarios/ScenariosTest.java");
        assertThat(changes.touch(ScenariosTest.class)).isTrue();
        assertThat(changes.touch(Scenarios.class)).isFalse();
    }

    @Test
    void onlyNewAndEditedSectionsHaveChanged() throws IOException {
        Files.writeString(now.resolve("f"), "== new\n== moved\na\n\n# why\n== edited\nb\n");
        assertThat(changes("f").sections("f", "== (.*)")).containsOnly("new", "moved", "edited");
        Files.writeString(before.resolve("f"), "== edited\nb\nc\n== gone\n== moved\na\n");
        assertThat(changes("f").sections("f", "== (.*)")).containsOnly("new", "edited");
    }

    @Test
    void aChangedFunctionChangesItsCallers() throws IOException {
        String script = "inner() { %s; }\nouter() {\n  inner\n}\nother() { other; }\n";
        Files.writeString(before.resolve("f"), script.formatted("true"));
        Files.writeString(now.resolve("f"), script.formatted("false"));
        assertThat(changes("f").touchFunctions("f", "echo $(outer 1)")).isTrue();
        assertThat(changes("f").touchFunctions("f", "other inner_most")).isFalse();
    }

    /** Otherwise, moving a feature's code would silently end its larger samples. */
    @Test
    void theCodeOfEveryFeatureExists() {
        assertThat(Feature.all())
                .flatMap(Feature::code)
                .isNotEmpty()
                .allSatisfy(path ->
                        assertThat(Checkout.path(path))
                                .as("tests/scenarios/features.txt")
                                .exists());
    }
}
