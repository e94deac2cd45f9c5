package io.jarnetes.tests.support.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.RunFile;
import io.jarnetes.tests.support.Sample;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;

/**
 * Chooses a feature's scenarios: all whose own files have changed, and a sample of the others,
 * which grows if the feature's code has changed.
 */
public final class Scenarios {

    /** Features whose code has changed share this part of the time, by their changed files. */
    private static final double FOR_CHANGES = 2.0 / 3;

    /** Why a scenario runs or doesn't. {@code hack/lib/test/scenarios} reads these names. */
    enum Reason {
        NAMED,
        CHANGED,
        SAMPLED,
        PASSED_BEFORE,
        LEFT_OUT;

        boolean runs() {
            return this != PASSED_BEFORE && this != LEFT_OUT;
        }
    }

    private final List<Feature> features;
    private final Changes changes;
    private final String seed;
    private final Optional<Pattern> wanted;
    private final List<String> passed;

    /**
     * @param wanted replaces the whole choice by the scenarios in whose names it is found
     * @param passed the titles of the scenarios that don't run again
     */
    Scenarios(
            List<Feature> features,
            Changes changes,
            String seed,
            Optional<Pattern> wanted,
            List<String> passed) {
        this.features = features;
        this.changes = changes;
        this.seed = seed;
        this.wanted = wanted;
        this.passed = passed;
    }

    /**
     * The arguments of a {@link ScenarioTest}, each with the title {@code FEATURE: NAME}.
     *
     * @param feature a name in {@code tests/scenarios/features.txt}
     */
    public static <T> Stream<Named<T>> choose(String feature, Stream<Scenario<T>> cases) {
        Scenarios run =
                new Scenarios(
                        Feature.all(),
                        Changes.ofThisRun(),
                        Sample.seed(),
                        Optional.ofNullable(System.getProperty("case")).map(Pattern::compile),
                        RunFile.PASSED.lines());
        List<Named<T>> chosen = new ArrayList<>();
        run.reasons(feature, cases.toList())
                .forEach((scenario, reason) -> {
                    String title = title(feature, scenario);
                    RunFile.SCENARIOS.add(reason.name().toLowerCase(Locale.ROOT) + "\t" + title);
                    if (reason.runs()) {
                        chosen.add(Named.of(title, scenario.argument()));
                    }
                });
        return chosen.stream();
    }

    <T> Map<Scenario<T>, Reason> reasons(String feature, List<Scenario<T>> cases) {
        assertThat(cases)
                .as(feature)
                .extracting(Scenario::name)
                .isNotEmpty()
                .doesNotHaveDuplicates();
        List<Scenario<T>> unchanged =
                cases.stream().filter(each -> !each.changed().test(changes)).toList();
        int room = Math.max(0, size(feature) - (cases.size() - unchanged.size()));
        List<Scenario<T>> sample = Sample.of(seed, feature, room, unchanged);
        Map<Scenario<T>, Reason> reasons = new LinkedHashMap<>();
        for (Scenario<T> each : cases) {
            Reason reason;
            if (passed.contains(title(feature, each))) {
                reason = Reason.PASSED_BEFORE;
            } else if (wanted.isPresent()) {
                reason = wanted.get().matcher(each.name()).find() ? Reason.NAMED : Reason.LEFT_OUT;
            } else if (unchanged.contains(each)) {
                reason = sample.contains(each) ? Reason.SAMPLED : Reason.LEFT_OUT;
            } else {
                reason = Reason.CHANGED;
            }
            reasons.put(each, reason);
        }
        return reasons;
    }

    private int size(String name) {
        Feature feature =
                features.stream()
                        .filter(each -> each.name().equals(name))
                        .findFirst()
                        .orElseThrow(
                                () -> new IllegalArgumentException("features.txt lacks " + name));
        long all = features.stream().mapToLong(each -> each.changedFiles(changes)).sum();
        double seconds = features.stream().mapToDouble(each -> each.usual() * each.seconds()).sum();
        double share = all == 0 ? 0 : (double) feature.changedFiles(changes) / all;
        double cases =
                all == 0
                        ? feature.usual()
                        : (1 - FOR_CHANGES) * feature.usual()
                                + FOR_CHANGES * share * seconds / feature.seconds();
        // The seed rounds, so that a third of a case runs in every third run.
        int rounded = (int) (cases + Sample.random(seed, name + "/size").nextDouble());
        return share > 0 ? Math.max(1, rounded) : rounded;
    }

    private static String title(String feature, Scenario<?> scenario) {
        return feature + ": " + scenario.name();
    }
}
