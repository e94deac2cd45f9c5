package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import io.jarnetes.pki.SelfSigned;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Seeds;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * A change of configuration is atomic: while a CRD, an APIService, a webhook, a policy or the
 * certificate is replaced, each request gets the old answer or the new one. {@code
 * ReplacedFilesTest} has the other files.
 */
@Tag("slow")
@Tag("integration")
class AtomicChangesTest {

    private static final String ADMISSION = "/apis/admissionregistration.k8s.io/v1/";
    private static final String MAPS = "/api/v1/namespaces/default/configmaps?dryRun=All";
    private static final String FAR = "/apis/far.test/v1/things";
    private static final Pattern VARYING =
            Pattern.compile(
                    "\"(uid|time|creationTimestamp|resourceVersion)\":\"[^\"]*\"|\"\\d+[smh]\\w*\"");

    @TempDir static Path dir;
    private static ReadyApi api;
    private static List<HookServer> hooks;

    /** Each configuration has a mark of its own, by which the test sees that it is in force. */
    private static int marks;

    @BeforeAll
    static void start() throws Exception {
        SelfSigned.ensure(
                dir.resolve("crt"),
                dir.resolve("key"),
                List.of("first"),
                Clock.systemUTC(),
                new SecureRandom());
        api =
                new ReadyApi(
                        dir,
                        new FakeEtcdKv(),
                        "--tls-cert-file=" + dir.resolve("crt"),
                        "--tls-private-key-file=" + dir.resolve("key"));
        hooks = List.of(new HookServer(), new HookServer());
        for (HookServer hook : hooks) {
            hook.answer("/convert", "convert");
            hook.answer("/apis/far.test/v1", "{\"resources\":[]}");
            hook.answer(FAR, "text " + hook.port());
        }
        api.ok(
                "POST",
                ReadyApi.SERVICES,
                "{'metadata':{'name':'hook'},'spec':{'type':'ExternalName','externalName':'127.0.0.1'}}");
        api.ok(
                "POST",
                ADMISSION + "validatingadmissionpolicybindings",
                "{'metadata':{'name':'p'},'spec':{'policyName':'p','validationActions':['Deny']}}");
    }

    @AfterAll
    static void stop() throws IOException {
        api.close();
        for (HookServer hook : hooks) {
            hook.close();
        }
    }

    @TestFactory
    Stream<DynamicTest> requestsGetTheOldAnswerOrTheNew() {
        return Seeds.of(
                10,
                seed ->
                        assertDoesNotThrow(() -> {
                            Random random = new Random(new Random(seed).nextLong());
                            switch ((int) (seed % 10)) {
                                case 0 -> certificate(random);
                                case 1 -> apiService(random);
                                case 2 -> admission(random);
                                default -> definition(random);
                            }
                            hooks.forEach(HookServer::calls);
                        }));
    }

    @Test
    void aRequestThatWaitsForAWebhookKeepsItsDefinition() throws Exception {
        Random random = new Random(1);
        define(random);
        String column =
                api.ok("TABLE", things("v1"), "").at("/columnDefinitions/1/name").asString();
        String configuration = ADMISSION + "validatingwebhookconfigurations/slow";
        String path = things("v1") + "?dryRun=All";
        Map<String, String> headers =
                Map.of(
                        "Authorization",
                        "Bearer admin",
                        "Content-Type",
                        "application/json",
                        "Accept",
                        "application/json;as=Table;v=v1;g=meta.k8s.io");
        String body = thing("v1", "y").replace('\'', '"');
        try (ExecutorService client = Executors.newSingleThreadExecutor()) {
            Future<ServedClient.Reply> reply;
            try (HookServer hook = new HookServer()) {
                api.apply(
                        configuration,
                        """
                        {'apiVersion':'admissionregistration.k8s.io/v1','kind':'ValidatingWebhookConfiguration',
                        'metadata':{'name':'slow'},'webhooks':[{'name':'h.x.test','sideEffects':'None',
                        'admissionReviewVersions':['v1'],'failurePolicy':'Ignore','rules':[
                        {'apiGroups':['x.test'],'apiVersions':['v1'],'operations':['*'],'resources':['*']}],
                        'clientConfig':{'url':'%s/h','caBundle':'%s'}}]}\
                        """
                                .formatted(hook.url(), hook.bundle()));
                Eventually.until(
                        "the webhook",
                        () ->
                                api.call("POST", path, body).status() == 201
                                        && !hook.calls().isEmpty());
                hook.answer("/h", "hang");
                reply = client.submit(() -> api.client.call("POST", path, headers, body));
                Eventually.until("its call", () -> !hook.calls().isEmpty());
                define(random);
            }
            assertThat(reply.get().json().at("/columnDefinitions/1/name").asString())
                    .isEqualTo(column);
        } finally {
            api.call("DELETE", configuration, "");
        }
    }

    private static Callable<String> question(String method, String path, String body) {
        return () -> {
            ServedClient.Reply reply = api.call(method, path, body);
            return reply.status()
                    + " "
                    + reply.headers().get("Warning")
                    + " "
                    + VARYING.matcher(reply.body()).replaceAll("");
        };
    }

    private static void awaitMark(Callable<String> question, String mark) {
        Eventually.until(mark, () -> question.call().contains(mark));
    }

    private static String mark() {
        return "m" + ++marks + "m";
    }

    private static void definition(Random random) throws Exception {
        define(random);
        api.call("DELETE", things("v1") + "/x", "");
        String version = "v" + (1 + random.nextInt(3));
        api.ok("POST", things("v1"), thing("v1", "x"));
        Map<String, Callable<String>> questions = new HashMap<>();
        String one = things(version) + "/x";
        String patch = "{'spec':{'replicas':7,'extra':'p'},'status':{'replicas':7}}";
        for (String path :
                List.of(
                        one,
                        things(version),
                        one + "/status",
                        one + "/scale",
                        things(version) + "?fieldSelector=spec.extra=e",
                        things(version) + "?limit=1&resourceVersion=0",
                        "/apis/x.test",
                        "/apis/x.test/" + version,
                        "/openapi/v3/apis/x.test/" + version)) {
            questions.put(path, question("GET", path, ""));
        }
        questions.put("table", question("TABLE", things(version), ""));
        questions.put(
                "create", question("POST", things(version) + "?dryRun=All", thing(version, "y")));
        questions.put("patch", question("MERGE", one + "?dryRun=All", patch));
        questions.put("patch status", question("MERGE", one + "/status?dryRun=All", patch));
        questions.put(
                "apply",
                question(
                        "APPLY",
                        one + "?dryRun=All&fieldManager=a&force=true",
                        thing(version, "x")));
        questions.put("delete", question("DELETE", one + "?dryRun=All", ""));
        questions.put("watch", () -> firstEvent(things(version)));
        questions.keySet().removeIf(_ -> random.nextBoolean());
        questions.put("mark", question("POST", things("v1") + "?dryRun=All", thing("v1", "y")));
        // A consistent list waits until the cache has the new object.
        api.get(things("v1"));
        for (int i = 0; i < 2; i++) {
            OldOrNew.check(questions, () -> define(random));
        }
    }

    private static String firstEvent(String things) throws Exception {
        try (BufferedReader watch =
                api.client.lines(things + "?watch=1", Map.of("Authorization", "Bearer admin"))) {
            return VARYING.matcher(String.valueOf(watch.readLine())).replaceAll("");
        }
    }

    private static String things(String version) {
        return "/apis/x.test/" + version + "/things";
    }

    private static String thing(String version, String name) {
        return "{'apiVersion':'x.test/%s','kind':'Thing','metadata':{'name':'%s'},'spec':{'replicas':5,'extra':'e'}}"
                .formatted(version, name);
    }

    /**
     * The versions v1 and v2 take turns in storage, v2 isn't always served, and v3 comes and goes.
     */
    private static void define(Random random) {
        String mark = mark();
        boolean first = random.nextBoolean();
        List<String> versions =
                new ArrayList<>(
                        List.of(
                                version(random, "v1", true, first, mark),
                                version(random, "v2", random.nextInt(4) > 0, !first, mark)));
        if (random.nextBoolean()) {
            versions.add(version(random, "v3", true, false, mark));
        }
        HookServer hook = hooks.get(random.nextInt(2));
        String conversion =
                random.nextInt(12) > 0
                        ? "{'strategy':'None'}"
                        : "{'strategy':'Webhook','webhook':{'conversionReviewVersions':['v1'],'clientConfig':{'url':'%s/convert','caBundle':'%s'}}}"
                                .formatted(hook.url(), hook.bundle());
        api.apply(
                ReadyApi.DEFINITIONS + "/things.x.test",
                """
                {'apiVersion':'apiextensions.k8s.io/v1','kind':'CustomResourceDefinition',
                'metadata':{'name':'things.x.test'},'spec':{'group':'x.test','scope':'Cluster',
                'names':{'plural':'things','kind':'Thing','shortNames':['%s']},
                'conversion':%s,'versions':%s}}\
                """
                        .formatted(mark, conversion, versions));
        awaitMark(question("GET", "/apis/x.test/v1", ""), mark);
    }

    private static String version(
            Random random, String name, boolean served, boolean stored, String mark) {
        boolean extra = random.nextBoolean();
        // As upstream, the versions must differ both in these fields and in their schemas.
        String selectable = extra && !name.equals("v1") ? "{'jsonPath':'.spec.extra'}" : "";
        List<String> subresources =
                Stream.of(
                                "'status':{}",
                                "'scale':{'specReplicasPath':'.spec.replicas','statusReplicasPath':'.status.replicas'}")
                        .filter(_ -> random.nextBoolean())
                        .toList();
        return """
        {'name':'%s','served':%s,'storage':%s,'deprecated':%s,'subresources':{%s},
        'selectableFields':[%s],
        'additionalPrinterColumns':[{'name':'%s','type':'string','jsonPath':'.spec.mark'}],
        'schema':{'openAPIV3Schema':{'type':'object','title':'%1$s','properties':{
        'status':{'type':'object','properties':{'replicas':{'type':'integer'}}},
        'spec':{'type':'object','properties':{%s
        'mark':{'type':'string','default':'%7$s'},
        '%7$s':{'type':'integer','default':1},
        'replicas':{'type':'integer','maximum':%d}}}}}}}\
        """
                .formatted(
                        name,
                        served,
                        stored,
                        random.nextBoolean(),
                        String.join(",", subresources),
                        selectable,
                        mark,
                        extra ? "'extra':{'type':'string'}," : "",
                        6 + random.nextInt(2));
    }

    private static void apiService(Random random) throws Exception {
        Map<String, Callable<String>> questions =
                Map.of(
                        "things",
                        question("GET", FAR, ""),
                        "group",
                        question("GET", "/apis/far.test", ""),
                        "version",
                        question("GET", "/apis/far.test/v1", ""));
        int first = random.nextInt(2);
        aggregate(hooks.get(first), random);
        OldOrNew.check(questions, () -> aggregate(hooks.get(1 - first), random));
    }

    private static void aggregate(HookServer server, Random random) {
        api.apply(
                ReadyApi.API_SERVICES + "/v1.far.test",
                """
                {'apiVersion':'apiregistration.k8s.io/v1','kind':'APIService',
                'metadata':{'name':'v1.far.test'},'spec':{'group':'far.test','version':'v1',
                'groupPriorityMinimum':%d,'versionPriority':1,'caBundle':'%s',
                'service':{'namespace':'default','name':'hook','port':%d}}}\
                """
                        .formatted(1 + random.nextInt(999), server.bundle(), server.port()));
        awaitMark(question("GET", FAR, ""), "200 null " + server.port());
    }

    private static void admission(Random random) throws Exception {
        String kind =
                List.of(
                                "MutatingWebhookConfiguration",
                                "ValidatingWebhookConfiguration",
                                "ValidatingAdmissionPolicy")
                        .get(random.nextInt(3));
        Callable<String> create =
                question(
                        "POST",
                        MAPS,
                        "{'metadata':{'name':'a','labels':{'by':'%s'}}}".formatted(kind));
        admit(kind, create, random);
        OldOrNew.check(Map.of("create", create), () -> admit(kind, create, random));
    }

    /** Two webhooks or rules warn with the same mark, so that a mixture would show. */
    private static void admit(String kind, Callable<String> create, Random random) {
        String mark = mark();
        String match =
                """
                'objectSelector':{'matchLabels':{'by':'%s'}},'%s':[{'apiGroups':[''],
                'apiVersions':['v1'],'operations':['CREATE'],'resources':['configmaps']}]\
                """;
        boolean policy = kind.endsWith("Policy");
        List<String> webhooks = new ArrayList<>();
        for (String name : List.of("a", "b")) {
            HookServer hook = hooks.get(random.nextInt(2));
            // Validating webhooks run side by side, so only one of them may answer with a text.
            String warning =
                    name.equals("a") || kind.startsWith("Mutating") ? '"' + name + mark + '"' : "";
            hook.answer(
                    "/" + name + mark,
                    "{\"response\":{\"uid\":\"$uid\",\"allowed\":true,\"warnings\":[%s]}}"
                            .formatted(warning));
            webhooks.add(
                    """
                    {'name':'%s.x.test','sideEffects':'None','admissionReviewVersions':['v1'],%s,
                    'clientConfig':{'url':'%s/%1$s%s','caBundle':'%s'}}\
                    """
                            .formatted(
                                    name,
                                    match.formatted(kind, "rules"),
                                    hook.url(),
                                    mark,
                                    hook.bundle()));
        }
        String content =
                policy
                        ? """
                        'spec':{'matchConstraints':{%s},'variables':[{'name':'%s','expression':'false'}],
                        'validations':[{'expression':'variables.%2$s','message':'%2$s'}]}\
                        """
                                .formatted(match.formatted(kind, "resourceRules"), mark)
                        : "'webhooks':" + webhooks;
        String plural =
                policy ? "validatingadmissionpolicies" : kind.toLowerCase(Locale.ROOT) + "s";
        api.apply(
                ADMISSION + plural + "/p",
                "{'apiVersion':'admissionregistration.k8s.io/v1','kind':'%s','metadata':{'name':'p'},%s}"
                        .formatted(kind, content));
        awaitMark(create, mark);
    }

    /** Certificate and key are written one after the other, each in two parts. */
    private static void certificate(Random random) throws Exception {
        String mark = mark();
        SelfSigned.ensure(
                dir.resolve(mark + "crt"),
                dir.resolve(mark + "key"),
                List.of(mark),
                Clock.systemUTC(),
                new SecureRandom());
        Callable<String> shown = () -> NamedCertificateTest.shown(api.server, "localhost");
        OldOrNew.check(
                Map.of("certificate", shown),
                () -> {
                    for (String file :
                            random.nextBoolean() ? List.of("crt", "key") : List.of("key", "crt")) {
                        String text = Files.readString(dir.resolve(mark + file));
                        Files.writeString(
                                dir.resolve(file),
                                text.substring(0, random.nextInt(text.length())));
                        shown.call();
                        Files.writeString(dir.resolve(file), text);
                        shown.call();
                    }
                    awaitMark(shown, mark);
                });
    }
}
