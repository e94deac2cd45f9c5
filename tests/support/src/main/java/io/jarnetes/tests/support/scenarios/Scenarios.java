package io.jarnetes.tests.support.scenarios;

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
 * Chooses a feature's scenarios: all whose own files have changed, the starred ones if the
 * feature's code has changed, and as many others as the {@link Draw} gives it.
 */
public final class Scenarios {

    /** Why a scenario runs or doesn't. {@code hack/lib/test/scenarios} reads these names. */
    enum Reason {
        NAMED,
        CHANGED,
        STARRED,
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
        List<Named<T>> chosen = new ArrayList<>();
        ofThisRun(Sample.seed())
                .reasons(feature, cases.toList())
                .forEach((scenario, reason) -> {
                    String title = title(feature, scenario.name());
                    report(title, reason);
                    if (reason.runs()) {
                        chosen.add(Named.of(title, scenario.argument()));
                    }
                });
        return chosen.stream();
    }

    static Scenarios ofThisRun(String seed) {
        return new Scenarios(
                Feature.all(),
                Changes.ofThisRun(),
                seed,
                Optional.ofNullable(System.getProperty("case")).map(Pattern::compile),
                RunFile.PASSED.lines());
    }

    static void report(String title, Reason reason) {
        RunFile.SCENARIOS.add(reason.name().toLowerCase(Locale.ROOT) + "\t" + title);
    }

    static String title(String feature, String name) {
        return feature + ": " + name;
    }

    /** The reason for each long test of a feature, by the name of its class. */
    Map<String, Reason> longTests(Feature feature) {
        Map<String, Reason> reasons = new LinkedHashMap<>();
        reasons(feature.name(), feature.longTestCases())
                .forEach((test, reason) -> reasons.put(test.name(), reason));
        return reasons;
    }

    <T> Map<Scenario<T>, Reason> reasons(String name, List<Scenario<T>> cases) {
        List<String> names = cases.stream().map(Scenario::name).toList();
        if (names.isEmpty() || names.stream().distinct().count() < names.size()) {
            throw new IllegalArgumentException(name + " needs cases with unique names: " + names);
        }
        Feature feature = feature(name);
        List<String> starred = feature.isChanged(changes) ? feature.starred() : List.of();
        List<Scenario<T>> others =
                cases.stream()
                        .filter(each -> !each.changed().test(changes))
                        .filter(each -> !starred.contains(each.name()))
                        .toList();
        int size = Draw.sizes(features, changes, seed).getOrDefault(name, 0);
        int room = Math.max(0, size - (cases.size() - others.size()));
        List<Scenario<T>> sample = Sample.of(seed, name, room, others);
        Map<Scenario<T>, Reason> reasons = new LinkedHashMap<>();
        for (Scenario<T> each : cases) {
            Reason reason;
            if (passed.contains(title(name, each.name()))) {
                reason = Reason.PASSED_BEFORE;
            } else if (wanted.isPresent()) {
                reason = wanted.get().matcher(each.name()).find() ? Reason.NAMED : Reason.LEFT_OUT;
            } else if (others.contains(each)) {
                reason = sample.contains(each) ? Reason.SAMPLED : Reason.LEFT_OUT;
            } else {
                reason = each.changed().test(changes) ? Reason.CHANGED : Reason.STARRED;
            }
            reasons.put(each, reason);
        }
        return reasons;
    }

    private Feature feature(String name) {
        return features.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("features.txt lacks " + name));
    }
}
