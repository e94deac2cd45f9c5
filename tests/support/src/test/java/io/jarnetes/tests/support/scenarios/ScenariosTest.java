package io.jarnetes.tests.support.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScenariosTest {

    private static final int USUAL = 3;
    private static final int SECONDS = 10;
    private static final List<Feature> FEATURES =
            List.of(
                    Feature.of("ours", USUAL, SECONDS).add("code").add("* case 20"),
                    Feature.of("other", USUAL, SECONDS).add("code2"));

    /**
     * With 2,700 seconds of scenarios, .ci/run took 52 minutes on two cores. Modules run side by
     * side, so a further second adds about 0.6, and the fault test adds three minutes. This limit
     * keeps it within 65.
     */
    private static final int MOST_SECONDS = 3600;

    /** Only the tests that always run cover this code. */
    private static final List<String> WITHOUT_FEATURE = List.of("hack/benchmarks/", "tests/");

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
            assertThat(chosenAfter("cases/7/task.md")).contains(7);
            assertThat(chosenAfter("cases/7", "cases/12/a", "cases/29/a/b")).contains(7, 12, 29);
        }
    }

    @Test
    void aChangedFeatureRunsItsStarredCasesAndGetsMostOfTheSameTime() {
        int unchanged = 0;
        int changed = 0;
        for (int i = 0; i < 100; i++) {
            seed = String.valueOf(i);
            assertThat(chosenAfter("code/A.java")).contains(20).hasSizeLessThanOrEqualTo(2 * USUAL);
            unchanged += chosenAfter("unrelated").size();
            changed += chosenAfter("code/A.java").size();
        }
        assertThat(unchanged).isBetween(270, 330);
        assertThat(changed).isBetween(490, 550);
    }

    private List<String> longTestsAfter(String... changed) {
        List<Feature> all = Feature.all();
        Scenarios run = new Scenarios(all, changes(changed), seed, wanted, passed);
        return all.stream()
                .filter(feature -> !feature.longTests().isEmpty())
                .flatMap(feature -> run.longTests(feature).entrySet().stream())
                .filter(entry -> entry.getValue().runs())
                .map(Map.Entry::getKey)
                .toList();
    }

    private static String[] allCode() {
        return Feature.all().stream().flatMap(each -> each.code().stream()).toArray(String[]::new);
    }

    @Test
    void aChangeToRaftOrTheWalSelectsLinearizabilityAndCrashesWithEverySeed() {
        String[] raft = {"etcd/raft/src/main/java/io/jarnetes/etcd/raft/Raft.java"};
        String[] wal = {"etcd/storage/src/main/java/io/jarnetes/etcd/storage/wal/Wal.java"};
        for (int i = 0; i < 20; i++) {
            seed = String.valueOf(i);
            for (String[] changed : List.of(raft, wal, allCode())) {
                assertThat(longTestsAfter(changed))
                        .contains(
                                "LinearizabilityPeersTest",
                                "KilledMembersPeersTest",
                                "StorageCrashTest",
                                "MemberSimulationTest",
                                "SimulationTest");
            }
        }
    }

    @Test
    void aLongTestRunsWhenItsClassChangesAndOtherwiseWithSomeSeeds() {
        Set<String> drawn = new HashSet<>();
        for (int i = 0; i < 100; i++) {
            seed = String.valueOf(i);
            assertThat(longTestsAfter("a/WineTest.java")).contains("WineTest");
            drawn.addAll(longTestsAfter());
        }
        seed = "all";
        assertThat(drawn).containsExactlyInAnyOrderElementsOf(longTestsAfter());
    }

    @Test
    void theScenariosFitIntoCiWhateverCodeChanges() {
        List<Feature> all = Feature.all();
        String[] code = allCode();
        for (int count = 0; count <= code.length; count++) {
            Changes changes = changes(Arrays.copyOf(code, count));
            Map<String, Integer> sizes = Draw.sizes(all, changes, String.valueOf(count));
            int seconds =
                    all.stream()
                            .mapToInt(each -> each.seconds() * sizes.getOrDefault(each.name(), 0))
                            .sum();
            assertThat(seconds).as("seconds for %s", sizes).isLessThanOrEqualTo(MOST_SECONDS);
        }
    }

    @Test
    void testsWithoutAStarAreStillDrawnWhenAllCodeChanges() {
        Set<String> drawn = new HashSet<>();
        for (int i = 0; i < 100; i++) {
            seed = String.valueOf(i);
            drawn.addAll(longTestsAfter(allCode()));
        }
        assertThat(drawn).contains("MvccExchangeTest", "FullClusterTest");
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

    @Test
    void allMainCodeBelongsToAFeature() throws IOException {
        List<Feature> all = Feature.all();
        assertThat(sources("src/main", ".java"))
                .isNotEmpty()
                .filteredOn(file -> WITHOUT_FEATURE.stream().noneMatch(file::startsWith))
                .filteredOn(file -> all.stream().noneMatch(each -> each.isChanged(changes(file))))
                .as("code without a feature in tests/scenarios/features.txt")
                .isEmpty();
    }

    @Test
    void everyLongTestIsListedOnce() throws IOException {
        List<String> annotated = new ArrayList<>();
        for (String file : sources("src/test", "Test.java")) {
            for (String line : Files.readAllLines(Checkout.path(file))) {
                if (line.strip().equals("@LongTest")) {
                    annotated.add(file.replaceAll(".*/|\\.java$", ""));
                }
            }
        }
        assertThat(Feature.all())
                .flatMap(Feature::longTests)
                .doesNotHaveDuplicates()
                .containsExactlyInAnyOrderElementsOf(annotated);
    }

    /** The files in this folder of every module. */
    private static List<String> sources(String folder, String suffix) throws IOException {
        List<String> sources = new ArrayList<>();
        Matcher modules =
                Pattern.compile("<module>(.*)</module>")
                        .matcher(Files.readString(Checkout.path("pom.xml")));
        for (String module : modules.results().map(it -> it.group(1)).distinct().toList()) {
            Path tree = Checkout.path(module).resolve(folder);
            if (Files.isDirectory(tree)) {
                try (Stream<Path> files = Files.walk(tree)) {
                    files.map(file -> Checkout.root().relativize(file).toString())
                            .filter(file -> file.endsWith(suffix))
                            .forEach(file -> sources.add(file.replace('\\', '/')));
                }
            }
        }
        return sources;
    }
}
