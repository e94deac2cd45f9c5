package io.jarnetes.tests.kubernetes.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.server.ServedClient.Reply;
import io.jarnetes.tests.kubernetes.comparison.Write.Option;
import io.jarnetes.tests.kubernetes.comparison.Write.Verb;
import io.jarnetes.tests.support.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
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
import tools.jackson.databind.JsonNode;

/**
 * Valid manifests of every kind get one or two mistakes, and go to both servers by every verb. Two
 * managers also take turns on objects of built-in kinds and of generated CRDs. A seed has a little
 * over 500 cases, and each is one judged write.
 */
@Tag("kubernetes")
@Timeout(3600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ManifestComparisonTest {

    private static final String GENERATOR = "manifests";
    private static final int SINGLE_WRITES = 380;
    private static final int BUILT_IN_SEQUENCES = 16;
    private static final int CUSTOM_SEQUENCES = 6;
    private static final int SEQUENCE_LENGTH = 6;

    private final List<Manifest> manifests = Manifest.builtIn();
    private final ServerPair servers;
    private final Player player;

    ManifestComparisonTest() throws Exception {
        List<String> flags =
                List.of(
                        "--runtime-config=admissionregistration.k8s.io/v1beta1=true",
                        "--service-cluster-ip-range=10.0.0.0/16",
                        "--allow-privileged=true");
        List<String> upstream = new ArrayList<>(flags);
        upstream.add("--feature-gates=" + KnownDifferences.gates());
        // Each server stores what it does for users. Protobuf reads an empty list back as none.
        upstream.add("--storage-media-type=application/vnd.kubernetes.protobuf");
        servers = new ServerPair("manifests.log", new Both<>(upstream, flags));
        player = new Player(servers, new KnownDifferences(GENERATOR));
        for (String name : manifests.stream().map(Manifest::namespace).distinct().toList()) {
            servers.create("/api/v1/namespaces", "{\"metadata\":{\"name\":\"" + name + "\"}}");
        }
        servers.create(
                "/api/v1/namespaces/pod/serviceaccounts", "{\"metadata\":{\"name\":\"default\"}}");
        servers.create(
                "/api/v1/namespaces/binding/serviceaccounts",
                "{\"metadata\":{\"name\":\"default\"}}");
        servers.create(
                "/api/v1/namespaces/binding/pods",
                "{\"metadata\":{\"name\":\"none\"},\"spec\":{\"containers\":[{\"name\":\"a\",\"image\":\"a\"}]}}");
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
        JsonNode openApi = servers.send("GET", "/openapi/v2", "").upstream().json();
        BuiltInMistakes mistakes = new BuiltInMistakes(manifests, openApi.path("definitions"));
        // All CRDs come first, because upstream delays creations for some seconds after each.
        Map<Long, CustomCases> custom = new LinkedHashMap<>();
        for (long seed : Seeds.block(GENERATOR, 10, 100).toArray()) {
            custom.put(seed, new CustomCases(servers, seed));
        }
        Tally tally = new Tally(player);
        for (Map.Entry<Long, CustomCases> each : custom.entrySet()) {
            long seed = each.getKey();
            BuiltInCases cases =
                    new BuiltInCases(
                            manifests, mistakes, new RandomValues(new SplittableRandom(seed)));
            for (int i = 0; i < SINGLE_WRITES; i++) {
                tally.play(seed, "", cases.single());
            }
            for (int i = 0; i < BUILT_IN_SEQUENCES; i++) {
                tally.play(seed, "", cases.sequence(SEQUENCE_LENGTH));
            }
            for (int i = 0; i < CUSTOM_SEQUENCES; i++) {
                tally.play(
                        seed,
                        each.getValue().toString(),
                        each.getValue().sequence(SEQUENCE_LENGTH));
            }
        }
        tally.assertAlike(Path.of("target/comparison", GENERATOR + ".txt"));
    }
}
