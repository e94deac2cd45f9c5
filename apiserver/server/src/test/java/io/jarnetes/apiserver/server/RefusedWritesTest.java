package io.jarnetes.apiserver.server;

import static io.jarnetes.apiserver.server.RandomWrites.FIRST_PORT;
import static io.jarnetes.apiserver.server.RandomWrites.NAMESPACE;
import static io.jarnetes.apiserver.server.RandomWrites.PODS;
import static io.jarnetes.apiserver.server.RandomWrites.SERVICES;
import static io.jarnetes.apiserver.server.RandomWrites.definition;
import static io.jarnetes.apiserver.server.RandomWrites.other;
import static io.jarnetes.apiserver.server.RandomWrites.service;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.jarnetes.apiserver.server.RandomWrites.Request;
import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import io.jarnetes.apiserver.server.storage.etcd.EtcdKv;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Seeds;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A refused request leaves nothing behind: after a write that fails or is a dry run, etcd has what
 * it had, and the allocated addresses and ports are always those of the Services, also after a
 * restart.
 *
 * <p>Upstream leaves two things behind, and so do we: a quota is charged for an object that the
 * storage then refuses, and a budget for an eviction whose precondition fails. Their controllers
 * correct both.
 */
@Tag("slow")
@Tag("integration")
class RefusedWritesTest {

    private static final String BUDGETS = "/apis/policy/v1/namespaces/t/poddisruptionbudgets";
    private static final String ADMISSION = "/apis/admissionregistration.k8s.io/v1/";
    private static final String PORTS = "/registry/ranges/servicenodeports";

    /** What the server writes by itself. */
    private static final Pattern OWN =
            Pattern.compile(
                    "/registry/((master)?leases|events|(endpointslices|services/endpoints)/default)/.*");

    @TempDir static Path dir;
    private static FakeEtcdKv etcd;
    private static ReadyApi api;

    private static ReadyApi server() throws Exception {
        return new ReadyApi(
                dir,
                etcd,
                "--service-cluster-ip-range=10.0.0.0/29,fd00::/125",
                "--service-node-port-range=30000-30005",
                "--storage-media-type=application/json");
    }

    @BeforeAll
    static void start() throws Exception {
        etcd = new FakeEtcdKv();
        api = server();
        api.ok("POST", "/api/v1/namespaces", "{'metadata':{'name':'t'}}");
        api.ok("POST", NAMESPACE + "/serviceaccounts", "{'metadata':{'name':'default'}}");
        api.ok("POST", BUDGETS, "{'metadata':{'name':'b'},'spec':{'selector':{}}}");
        for (String name : List.of("a", "b")) {
            api.ok("POST", NAMESPACE + "/resourcequotas", "{'metadata':{'name':'" + name + "'}}");
        }
        api.ok("POST", ReadyApi.DEFINITIONS, definition("things", "Cluster", ""));
        api.ok(
                "POST",
                ADMISSION + "validatingadmissionpolicies",
                """
                {'metadata':{'name':'p'},'spec':{'validations':[{'expression':'false'}],
                'matchConstraints':{'objectSelector':{'matchLabels':{'refuse':'true'}},'resourceRules':[
                {'apiGroups':['*'],'apiVersions':['*'],'operations':['CREATE','UPDATE'],'resources':['*']}]}}}\
                """);
        api.ok(
                "POST",
                ADMISSION + "validatingadmissionpolicybindings",
                "{'metadata':{'name':'p'},'spec':{'policyName':'p','validationActions':['Deny']}}");
        api.await(ReadyApi.API_SERVICES + "/v1.x.test", 200);
        Eventually.until(
                "the CRD's status",
                () -> api.get(ReadyApi.DEFINITIONS).toString().contains("Established"));
        Eventually.until(
                "the policy",
                () ->
                        api.call(
                                                "POST",
                                                "/api/v1/nodes?dryRun=All",
                                                "{'metadata':{'name':'n','labels':{'refuse':'true'}}}")
                                        .status()
                                == 422);
    }

    @AfterAll
    static void stop() {
        api.close();
    }

    @TestFactory
    Stream<DynamicTest> aRefusedWriteLeavesNothingBehind() {
        return Seeds.of(
                10,
                seed -> {
                    Random random = new Random(new Random(seed).nextLong());
                    reset(random);
                    for (int i = 0; i < 30; i++) {
                        send(
                                random.nextInt(3) == 0 ? other(random) : service(random),
                                random.nextInt(4) == 0);
                    }
                    try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
                        Stream.generate(() -> service(random))
                                .limit(6)
                                .forEach(each ->
                                        clients.execute(() ->
                                                api.call(each.method(), each.path(), each.body())));
                    }
                    assertAllocations("after concurrent writes");
                    if (seed % 40 == 10) {
                        Map<String, String> before = content();
                        api.close();
                        api = assertDoesNotThrow(RefusedWritesTest::server);
                        assertThat(content()).as("after a restart").isEqualTo(before);
                    }
                });
    }

    @Test
    void anExternalNameReleasesNothingThatItOnlyNames() {
        reset(new Random(1));
        String ports = "'ports':[{'port':80,'nodePort':30001}]";
        api.ok(
                "POST",
                SERVICES,
                "{'metadata':{'name':'a'},'spec':{'type':'NodePort',%s}}".formatted(ports));
        api.ok("POST", SERVICES, "{'metadata':{'name':'b'},'spec':{'ports':[{'port':80}]}}");
        api.ok(
                "PUT",
                SERVICES + "/b",
                """
                {'metadata':{'name':'b'},'spec':{'type':'ExternalName','externalName':'x.test',
                'clusterIP':'10.0.0.1',%s}}\
                """
                        .formatted(ports));
        api.ok("DELETE", SERVICES + "/b", "");
        assertAllocations("after the deletion");
    }

    /** The request is interrupted while a webhook has it, after its allocations. */
    @Test
    void aWriteThatTimesOutLeavesNothingBehind() throws Exception {
        reset(new Random(1));
        String hooks = ADMISSION + "validatingwebhookconfigurations";
        String body =
                "{'metadata':{'name':'a','labels':{'slow':'true'}},'spec':{'type':'NodePort','ports':[{'port':80}]}}";
        try (HookServer hook = new HookServer()) {
            api.ok(
                    "POST",
                    hooks,
                    """
                    {'metadata':{'name':'h'},'webhooks':[{'name':'h.x.test','sideEffects':'None',
                    'admissionReviewVersions':['v1'],'objectSelector':{'matchLabels':{'slow':'true'}},
                    'rules':[{'apiGroups':[''],'apiVersions':['v1'],'operations':['*'],'resources':['services']}],
                    'timeoutSeconds':30,'clientConfig':{'url':'%s/h','caBundle':'%s'}}]}\
                    """
                            .formatted(hook.url(), hook.bundle()));
            Eventually.until(
                    "the webhook",
                    () -> api.call("POST", SERVICES + "?dryRun=All", body).status() == 500);
            hook.answer("/h", "hang");
            Map<String, String> before = content();
            assertThat(api.call("POST", SERVICES + "?timeout=300ms", body).status()).isIn(500, 504);
            Eventually.until("the release", () -> content().equals(before));
            // The repair would release them too, but later, and with an Event.
            assertThat(api.get("/api/v1/events").toString()).doesNotContain("leaked");
        } finally {
            api.call("DELETE", hooks + "/h", "");
        }
    }

    private static void reset(Random random) {
        api.ok("DELETE", SERVICES, "");
        api.ok("DELETE", PODS + "?gracePeriodSeconds=0", "");
        api.ok("DELETE", "/apis/x.test/v1/things", "");
        for (String name : List.of("a", "b")) {
            api.ok(
                    "MERGE",
                    NAMESPACE + "/resourcequotas/" + name + "/status",
                    """
                    {'status':{'hard':{'services':'%d','services.nodeports':'%d','pods':'%d'},
                    'used':{'services':'0','services.nodeports':'0','pods':'0'}}}\
                    """
                            .formatted(
                                    3 + random.nextInt(12),
                                    2 + random.nextInt(20),
                                    1 + random.nextInt(3)));
        }
        api.ok(
                "MERGE",
                BUDGETS + "/b/status",
                "{'status':{'observedGeneration':1,'desiredHealthy':1,'disruptionsAllowed':%d,'disruptedPods':null}}"
                        .formatted(random.nextInt(2)));
    }

    private static void send(Request request, boolean dryRun) {
        // A CRD that is accepted would be written again later, by its controller.
        boolean dry =
                dryRun
                        || (request.path().startsWith(ReadyApi.DEFINITIONS)
                                && !request.body().matches("(?s).*(Nowhere|'true').*"));
        String option = !dry ? "" : request.path().contains("?") ? "&dryRun=All" : "?dryRun=All";
        Map<String, String> before = content();
        ServedClient.Reply reply =
                api.call(request.method(), request.path() + option, request.body());
        String what = request + option + ": " + reply.body();
        if (dry || reply.status() >= 300 || request.path().endsWith("/token")) {
            Map<String, String> after = content();
            String excused = dry ? "none" : excused(request, reply);
            Set<String> changed = new TreeSet<>(before.keySet());
            changed.addAll(after.keySet());
            changed.removeIf(key ->
                    key.contains(excused) || Objects.equals(before.get(key), after.get(key)));
            assertThat(changed).as(what).isEmpty();
        }
        assertAllocations(what);
    }

    /** The keys that upstream changes too. */
    private static String excused(Request request, ServedClient.Reply reply) {
        if (request.path().endsWith("/eviction") && reply.status() == 409) {
            return "/poddisruptionbudgets/";
        }
        return reply.body().matches("(?s).*(AlreadyExists|resourceVersion should not be set).*")
                ? "/resourcequotas/"
                : "none";
    }

    private static Map<String, String> content() {
        Map<String, String> content = new HashMap<>();
        etcd.range("/", "0", 0, 0)
                .kvs()
                .forEach(each -> content.put(each.key(), new String(each.value(), UTF_8)));
        content.keySet().removeIf(OWN.asMatchPredicate());
        return content;
    }

    private static List<JsonNode> stored(String prefix) {
        return etcd.range(prefix, EtcdKv.prefixEnd(prefix), 0, 0).kvs().stream()
                .map(each -> JsonMapper.shared().readTree(each.value()))
                .toList();
    }

    private static void assertAllocations(String what) {
        List<String> addresses = new ArrayList<>();
        List<Integer> ports = new ArrayList<>();
        for (JsonNode service : stored("/registry/services/specs/")) {
            Trees.texts(service, "spec", "clusterIPs").stream()
                    .filter(each -> !each.equals("None"))
                    .forEach(each ->
                            addresses.add(
                                    each.toLowerCase(Locale.ROOT) + " " + Trees.name(service)));
            if (!Trees.text(service, "spec", "type").equals("ExternalName")) {
                Stream.concat(
                                service.findValues("nodePort").stream(),
                                service.findValues("healthCheckNodePort").stream())
                        .map(JsonNode::asInt)
                        .distinct()
                        .forEach(ports::add);
            }
        }
        assertThat(stored("/registry/ipaddresses/"))
                .as(what)
                .map(each -> Trees.name(each) + " " + Trees.text(each, "spec", "parentRef", "name"))
                .containsExactlyInAnyOrderElementsOf(addresses);
        BigInteger bits =
                new BigInteger(
                        1,
                        Base64.getDecoder().decode(Trees.text(stored(PORTS).getFirst(), "data")));
        assertThat(
                        IntStream.range(0, bits.bitLength())
                                .filter(bits::testBit)
                                .mapToObj(bit -> FIRST_PORT + bit))
                .as(what)
                .containsExactlyInAnyOrderElementsOf(ports);
    }
}
