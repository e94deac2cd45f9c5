package io.jarnetes.apiserver.server.admission.optional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.FakeListers;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.authorization.AlwaysAllow;
import io.jarnetes.apiserver.server.webhook.LoopbackServer;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.kubemodel.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The optional plugins whose behaviour a transcript can't show. */
class OptionalPluginsTest {

    private static final String LIMITS =
            "{apiVersion: eventratelimit.admission.k8s.io/v1alpha1, kind: Configuration, limits: [%s]}";

    @TempDir Path dir;

    private final Map<String, String> audit = new HashMap<>();
    private final AtomicLong nanos = new AtomicLong();
    private final OptionalPlugins plugins =
            new OptionalPlugins(
                    new FakeListers(),
                    new AlwaysAllow(),
                    ResourceTable::builtIn,
                    name -> {},
                    new Metrics(),
                    Log.none());

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private AdmissionAttributes write(
            String resource, String subresource, String namespace, String json) {
        return new AdmissionAttributes(
                Operation.CREATE,
                "",
                "v1",
                "",
                resource,
                subresource,
                namespace,
                "p",
                FakeListers.object(json),
                null,
                null,
                false,
                new UserInfo("bob", List.of()),
                warning -> {},
                audit::put);
    }

    private AdmissionAttributes pod(String image) {
        return write(
                "pods",
                "",
                "ns",
                "{'metadata':{'annotations':{'a':'b','x.image-policy.k8s.io/ticket':'7'}},"
                        + "'spec':{'initContainers':[{'image':'"
                        + image
                        + "'}]}}");
    }

    @Test
    void alwaysDenyRefusesEverything() throws IOException {
        AdmissionPlugin plugin = plugins.make("AlwaysDeny", bytes("")).orElseThrow();
        assertThatThrownBy(() -> plugin.mutate(pod("i")))
                .hasMessage(
                        "pods \"p\" is forbidden: admission control is denying all modifications");
    }

    @Test
    void aPullPolicyThatWasChangedBackIsRefused() {
        assertThatThrownBy(() -> new AlwaysPullImages().validate(pod("i")))
                .hasMessage(
                        "pods \"p\" is forbidden: spec.initContainers[0].imagePullPolicy:"
                                + " Unsupported value: \"\": supported values: \"Always\"");
    }

    @ParameterizedTest
    @CsvSource({"Server, ''", "Namespace, ns", "User, bob", "SourceAndObject, kubeletPodweb"})
    void eventsAreLimitedToABurstAndARate(String type, String key) {
        EventRateLimit plugin =
                EventRateLimit.read(
                        bytes(LIMITS.formatted("{type: " + type + ", qps: 4, burst: 2}")),
                        nanos::get);
        AdmissionAttributes event =
                write(
                        "events",
                        "",
                        "ns",
                        "{'source':{'component':'kubelet'},'involvedObject':{'kind':'Pod','name':'web'}}");
        String refusal = "Too many requests: limit reached on type " + type + " for key " + key;
        plugin.validate(event);
        plugin.validate(event);
        assertThatThrownBy(() -> plugin.validate(event)).hasMessage(refusal);
        plugin.validate(pod("i"));
        nanos.addAndGet(Duration.ofMillis(250).toNanos());
        plugin.validate(event);
        assertThatThrownBy(() -> plugin.validate(event)).hasMessage(refusal);
    }

    @Test
    void onlyTheMostRecentBucketsAreKept() {
        TokenBuckets buckets = new TokenBuckets(1, 1, 2);
        assertThat(Stream.of("a", "b", "a", "c", "a", "b").map(key -> buckets.take(key, 0)))
                .containsExactly(true, true, false, true, false, true);
    }

    private static LoopbackServer.Answer judge(LoopbackServer.Question question) {
        return new LoopbackServer.Answer(
                question.body().contains("broken") ? 400 : 200,
                FakeListers.object(
                                "{'status':{'allowed':%b,'reason':'old','auditAnnotations':{'k':'v','no key':'v'}}}"
                                        .formatted(question.body().contains("good")))
                        .toString());
    }

    private ImagePolicyWebhook imagePolicy(LoopbackServer server, boolean open) throws IOException {
        return new ImagePolicyWebhook(
                bytes(
                        "imagePolicy: {kubeConfigFile: '%s', defaultAllow: %b}"
                                .formatted(server.kubeconfig(dir.resolve("config")), open)),
                nanos::get,
                new Metrics(),
                Log.none());
    }

    @Test
    void imagesAreJudgedByTheWebhook() throws IOException {
        try (LoopbackServer server = new LoopbackServer(OptionalPluginsTest::judge)) {
            ImagePolicyWebhook plugin = imagePolicy(server, true);
            for (int round = 0; round < 2; round++) {
                plugin.validate(pod("good"));
                assertThatThrownBy(() -> plugin.validate(pod("bad")))
                        .hasMessageEndingWith(
                                "image policy webhook backend denied one or more images: old");
                nanos.addAndGet(Duration.ofSeconds(31).toNanos());
            }
            assertThat(server.asked()).as("only the refusal has expired").hasSize(3);
            assertThat(Json.parse(server.asked().getFirst().body()).path("spec"))
                    .isEqualTo(
                            FakeListers.object(
                                    "{'containers':[{'image':'good'}],'namespace':'ns',"
                                            + "'annotations':{'x.image-policy.k8s.io/ticket':'7'}}"));
            assertThat(audit).containsOnlyKeys("imagepolicywebhook.image-policy.k8s.io/k");
            AdmissionAttributes debug =
                    write(
                            "pods",
                            "ephemeralcontainers",
                            "ns",
                            "{'spec':{'containers':[{'image':'good'}],'ephemeralContainers':[{'image':'bad'}]}}");
            assertThatThrownBy(() -> plugin.validate(debug)).hasMessageContaining("denied");
            plugin.close();
        }
    }

    @Test
    void aBrokenImageWebhookRefusesUnlessToldOtherwise() throws IOException {
        try (LoopbackServer server = new LoopbackServer(OptionalPluginsTest::judge)) {
            ImagePolicyWebhook closed = imagePolicy(server, false);
            assertThatThrownBy(() -> closed.validate(pod("broken")))
                    .hasMessageStartingWith("pods \"p\" is forbidden: ");
            closed.close();
            ImagePolicyWebhook open = imagePolicy(server, true);
            open.validate(pod("broken"));
            open.close();
            assertThat(audit)
                    .containsEntry("imagepolicywebhook.image-policy.k8s.io/failed-open", "true");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    EventRateLimit | '' | must not be empty
                    EventRateLimit | {type: Pod, qps: 1, burst: 1} | limits[0].type: Unsupported value: "Pod"
                    EventRateLimit | {type: User, burst: 1} | limits[0].qps: Invalid value: 0: must be positive
                    EventRateLimit | {type: User, qps: 1, burst: 1, cacheSize: -1} | must not be negative
                    ImagePolicyWebhook | '' | no config specified
                    ImagePolicyWebhook | imagePolicy: {kubeConfigFile: k, allowTTL: 1801} | between 1s and 30m0s, got 30m1s
                    PodNodeSelector | podNodeSelectorPluginConfig: [a] | must be a mapping to strings
                    PodTolerationRestriction | {apiVersion: podtolerationrestriction.admission.k8s.io/v1alpha1, kind: Configuration, default: [{key: k, effect: x}]} | invalid config: [podtolerationrestriction.default[0].effect
                    """)
    void wrongSettingsAreRefused(String plugin, String settings, String message) {
        String text = plugin.equals("EventRateLimit") ? LIMITS.formatted(settings) : settings;
        assertThatThrownBy(() -> plugins.make(plugin, bytes(text))).hasMessageContaining(message);
    }
}
