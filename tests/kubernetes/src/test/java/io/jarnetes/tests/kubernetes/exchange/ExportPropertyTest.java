package io.jarnetes.tests.kubernetes.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Throwables;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.tests.kubernetes.exchange.MixedCluster.Maker;
import io.jarnetes.tests.support.CaseTest;
import io.jarnetes.tests.support.Cases;
import io.jarnetes.tests.support.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * After an export's steps, all that vanished is back as it was written, or named in a note.
 *
 * <p>Each seed builds a random graph of owners, namespaces, custom resources and volumes, deletes a
 * part, and follows the export, often while the deletion is under way. Every disk that existed
 * before the first step must survive. The cases are {@code jarnetes} and {@code upstream}; {@code
 * -Dseed=1 -Drounds=100} runs 100 seeds on one cluster.
 */
@Tag("kubernetes")
class ExportPropertyTest {
    /** Seeds run side by side, because they mostly wait for controllers. */
    private static final int AT_ONCE = 5;

    static Stream<Named<Maker>> makers() {
        return Cases.of(
                Stream.of(Maker.values())
                        .map(maker -> Named.of(maker.name().toLowerCase(Locale.ROOT), maker)));
    }

    @CaseTest
    @MethodSource("makers")
    void whatVanishedIsBackOrNamed(Maker maker, @TempDir Path dir) throws Exception {
        List<String> failures = new ArrayList<>();
        String format = maker == Maker.UPSTREAM ? "vnd.kubernetes.protobuf" : "json";
        try (MixedCluster cluster = new MixedCluster(dir, "application/" + format)) {
            if (maker == Maker.UPSTREAM) {
                cluster.erase();
                cluster.useApiServer(maker);
                cluster.startOurNodes();
            }
            try (ApiClient api = cluster.connect()) {
                prepare(api);
                for (List<Long> seeds :
                        Seeds.range(AT_ONCE, 20)
                                .boxed()
                                .gather(Gatherers.windowFixed(2 * AT_ONCE))
                                .toList()) {
                    failures.addAll(play(seeds, maker, cluster, api, dir));
                }
            }
        }
        assertThat(failures).withFailMessage(() -> String.join("\n", failures)).isEmpty();
    }

    /** Returns the failures. */
    private static List<String> play(
            List<Long> seeds, Maker maker, MixedCluster cluster, ApiClient api, Path dir)
            throws IOException {
        seeds.forEach(seed -> define(api, new OwnerGraph(seed).ownType()));
        // A running garbage collector looks for new types only twice a minute.
        cluster.useControllersAndScheduler(maker);
        LongFunction<Accident> accident =
                seed ->
                        new Accident(
                                new OwnerGraph(seed), cluster, api, dir.resolve("seed-" + seed));
        return seeds.stream()
                .gather(
                        Gatherers.mapConcurrent(
                                AT_ONCE, seed -> failure(seed, accident.apply(seed))))
                .flatMap(Optional::stream)
                .toList();
    }

    private static void prepare(ApiClient api) {
        define(api, OwnerGraph.TENANTS);
        define(api, OwnerGraph.APPS);
        for (String policy : List.of("Delete", "Retain")) {
            api.create(
                    Resource.STORAGE_CLASSES,
                    "",
                    OwnerGraph.yaml(
                            "{metadata: {name: %s}, provisioner: jarnetes.io/simulated, reclaimPolicy: %s}"
                                    .formatted(policy.toLowerCase(Locale.ROOT), policy)));
        }
    }

    private static void define(ApiClient api, Resource type) {
        OwnerGraph.Node crd = OwnerGraph.crd(type);
        api.create(crd.type().path(), crd.manifest());
    }

    private static Optional<String> failure(long seed, Accident accident) {
        try {
            accident.play();
            return Optional.empty();
        } catch (Exception | AssertionError e) {
            return Optional.of(
                    "with -Dseed=%d: %s%s"
                            .formatted(seed, Throwables.getStackTraceAsString(e), accident));
        }
    }
}
