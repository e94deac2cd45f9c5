package io.jarnetes.tests.kubernetes.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.server.ServedClient.Reply;
import io.jarnetes.tests.kubernetes.comparison.Write.Option;
import io.jarnetes.tests.kubernetes.comparison.Write.Verb;
import io.jarnetes.tests.support.Seeds;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/**
 * Valid manifests of every kind get one or two mistakes, and go to both servers by every verb. Two
 * managers also take turns on objects of built-in kinds and of generated CRDs. A seed has a little
 * over 500 cases, and each is one judged write.
 *
 * <p>With {@code -Dkinds=Pod,Job}, all cases are of these built-in kinds.
 *
 * <p>The test fails for an opposite verdict, another object, or a 5xx that only our server gives,
 * and prints the smallest requests that still differ. It also fails if fewer than 98 % of the cases
 * are equal to the letter.
 */
@Tag("kubernetes")
@Tag("integration")
@Timeout(3600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ManifestComparisonTest {

    private static final String GENERATOR = "manifests";
    private static final int SINGLE_WRITES = 380;
    private static final int BUILT_IN_SEQUENCES = 16;
    private static final int CUSTOM_SEQUENCES = 6;
    private static final int SEQUENCE_LENGTH = 6;

    private final List<Manifest> manifests = Manifest.builtIn();
    private final ManifestServers servers;
    private final Player player;

    ManifestComparisonTest() throws Exception {
        servers = new ManifestServers(manifests);
        player = new Player(servers, new KnownDifferences(GENERATOR));
    }

    @AfterAll
    void stop() throws Exception {
        servers.close();
    }

    @Test
    void everyKindHasAValidManifest() throws Exception {
        assertThat(manifests.stream().map(Manifest::kind))
                .containsAll(
                        ResourceTable.builtIn().all().stream()
                                .filter(resource -> resource.allows("create"))
                                .map(ResourceDefinition::kind)
                                .toList());
        SoftAssertions softly = new SoftAssertions();
        for (Manifest manifest : manifests) {
            Write write =
                    new Write(
                            Verb.CREATE,
                            "",
                            "one",
                            Set.of(Option.DRY_RUN),
                            BuiltInCases.part(manifest, ""),
                            List.of());
            Both<Reply> replies = player.send(write, 0);
            softly.assertThat(replies.all(reply -> reply.status() == 201))
                    .as("%s: %s", manifest.kind(), replies.map(Verdict::refusal))
                    .isTrue();
        }
        softly.assertAll();
    }

    @Test
    void verdictsAndObjectsAreUpstreams() throws Exception {
        List<Manifest> chosen = chosenManifests();
        boolean allKinds = chosen.equals(manifests);
        BuiltInMistakes mistakes = new BuiltInMistakes(manifests, servers.definitions());
        List<Long> seeds = Seeds.range(10, 100).boxed().toList();
        // All CRDs come first, because upstream delays creations for some seconds after each.
        Map<Long, CustomCases> custom = new HashMap<>();
        for (long seed : allKinds ? seeds : List.<Long>of()) {
            custom.put(seed, new CustomCases(servers.usual(), seed));
        }
        Tally tally = new Tally(player);
        for (long seed : seeds) {
            BuiltInCases cases =
                    new BuiltInCases(
                            chosen, mistakes, new RandomValues(new SplittableRandom(seed)));
            for (int i = 0; i < SINGLE_WRITES; i++) {
                tally.play(seed, "", cases.single());
            }
            for (int i = 0; cases.hasSequences() && i < BUILT_IN_SEQUENCES; i++) {
                tally.play(seed, "", cases.sequence(SEQUENCE_LENGTH));
            }
            CustomCases crd = custom.get(seed);
            for (int i = 0; crd != null && i < CUSTOM_SEQUENCES; i++) {
                tally.play(seed, crd.toString(), crd.sequence(SEQUENCE_LENGTH));
            }
        }
        Path report = Path.of("target/comparison", GENERATOR + ".txt");
        tally.assertAlike(report);
        if (allKinds) {
            tally.assertMostAreEqual(report);
        }
    }

    private List<Manifest> chosenManifests() {
        String named = System.getProperty("kinds");
        if (named == null) {
            return manifests;
        }
        List<String> kinds = List.of(named.split(",", -1));
        assertThat(manifests.stream().map(Manifest::kind).distinct()).containsAll(kinds);
        return manifests.stream().filter(each -> kinds.contains(each.kind())).toList();
    }
}
