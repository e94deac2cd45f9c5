package io.jarnetes.apiserver.server;

import static io.jarnetes.apiserver.server.ServedObject.APPLY;
import static io.jarnetes.apiserver.server.ServedObject.JSON;
import static io.jarnetes.apiserver.server.ServedObject.JSON_PATCH;
import static io.jarnetes.apiserver.server.ServedObject.MERGE;
import static io.jarnetes.apiserver.server.ServedObject.STRATEGIC;
import static io.jarnetes.apiserver.server.ServedObject.YAML;
import static io.jarnetes.apiserver.server.ServedObject.admin;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.UnknownFieldSet;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.JsonText;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Seeds;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a write accepts, every read can serve, also after a restart. A seed makes one object of a
 * built-in resource, or a CRD and a custom resource. The seeds of a round share a server for each
 * storage format, and a round has every built-in resource.
 */
@Tag("slow")
@Tag("integration")
class WritesAreReadableTest {
    private static final Schema SCHEMA = Schema.builtIn();
    private static final List<ResourceDefinition> VERSIONS =
            ResourceTable.known().all().stream()
                    .filter(ResourceDefinition::isStored)
                    .filter(each -> ResourceTable.removed(each) == Integer.MAX_VALUE)
                    .toList();

    /** Those that are on by default, and the newest version of the other kinds. */
    private static final List<ResourceDefinition> RESOURCES =
            VERSIONS.stream()
                    .filter(each -> each.served() || each.equals(versions(each).getFirst()))
                    .toList();

    private static final int CUSTOM_SEEDS = 12;
    private static final int ROUND = RESOURCES.size() + CUSTOM_SEEDS;
    private static final int CHANGES = 6;
    private static final List<String> STORAGE =
            List.of(JSON, "application/vnd.kubernetes.protobuf");

    /** Without these, one seed's object could refuse or change those of the others. */
    private static final String PLUGINS =
            "--disable-admission-plugins=ServiceAccount,MutatingAdmissionWebhook,"
                    + "ValidatingAdmissionWebhook,MutatingAdmissionPolicy,ValidatingAdmissionPolicy,"
                    + "DefaultStorageClass,DefaultIngressClass";

    /** Patches that don't fit their type, which upstream also answers with 500. */
    private static final Pattern UPSTREAMS_500 =
            Pattern.compile(
                    "\"message\":\"(failed to create typed patch object|failed to convert new object"
                            + "|failed to prune fields: .*failed to convert"
                            + "|.*(manager for existing fields|typed live object).*omits all key fields"
                            + "|map: .* does not contain declared merge key)");

    @TempDir Path dir;

    private static List<ResourceDefinition> versions(ResourceDefinition resource) {
        return VERSIONS.stream().filter(each -> each.kind().equals(resource.kind())).toList();
    }

    @TestFactory
    Stream<DynamicTest> rounds() {
        return Seeds.range(ROUND, 1000)
                .boxed()
                .gather(Gatherers.windowFixed(ROUND))
                .map(seeds ->
                        DynamicTest.dynamicTest(
                                "from seed " + seeds.getFirst(), () -> round(seeds)));
    }

    private void round(List<Long> seeds) throws Exception {
        List<Trial> all = seeds.stream().map(Trial::new).toList();
        List<AssertionError> failures = new ArrayList<>();
        for (String storage : STORAGE) {
            List<Trial> trials =
                    new ArrayList<>(
                            all.stream().filter(each -> each.storage.equals(storage)).toList());
            FakeEtcdKv etcd = new FakeEtcdKv();
            for (boolean restarted : List.of(false, true)) {
                try (ServedApi api =
                                new ServedApi(
                                        dir,
                                        etcd,
                                        PLUGINS,
                                        "--permit-plain-loopback",
                                        "--runtime-config=api/all=true",
                                        "--storage-media-type=" + storage);
                        ServedClient client =
                                new ServedClient(
                                        URI.create("http://" + api.url().getAuthority()))) {
                    Eventually.until(
                            "ready",
                            () ->
                                    client.call("GET", "/readyz", admin("Accept", "*/*"), "")
                                                    .status()
                                            == 200);
                    trials.removeIf(
                            each -> each.fails(() -> each.step(client, restarted), failures));
                    if (!restarted) {
                        checkOpenApiV2(client, trials);
                    }
                }
            }
        }
        assertThat(failures).isEmpty();
        if (all.size() == ROUND) {
            int accepted = all.stream().mapToInt(each -> each.accepted).sum();
            int tried = all.stream().mapToInt(each -> each.tried).sum();
            assertThat(accepted)
                    .as("accepted of %d extreme writes", tried)
                    .isGreaterThan(tried * 2 / 5);
        }
    }

    /** It has all groups and is large, so it is read only once. */
    private static void checkOpenApiV2(ServedClient client, List<Trial> trials) throws Exception {
        JsonNode types =
                JsonText.read(ServedObject.read(client, "/openapi/v2", JSON)).path("definitions");
        trials.stream()
                .filter(Trial::isCustom)
                .forEach(each ->
                        assertThat(types.has("io." + each.name + ".v2.Thing"))
                                .as(each.name)
                                .isTrue());
        byte[] protobuf =
                ServedObject.read(
                        client,
                        "/openapi/v2",
                        "application/com.github.proto-openapi.spec.v2@v1.0+protobuf");
        assertThat(UnknownFieldSet.parseFrom(protobuf).asMap()).containsKey(9);
    }

    /** The objects of one seed. */
    private static final class Trial {
        private final long seed;
        private final String name;
        private final ExtremeValues values;
        private final String storage;

        /** Each object in all its versions. */
        private final List<List<ServedObject>> objects = new ArrayList<>();

        private final Map<ServedObject, ObjectNode> beforeRestart = new LinkedHashMap<>();
        private String lastWrite = "";
        private int tried;
        private int accepted;

        Trial(long seed) {
            this.seed = seed;
            this.name = "s" + seed;
            // The first numbers of Random are alike for neighbouring seeds.
            this.values = new ExtremeValues(new Random(new SplittableRandom(seed).nextLong()));
            this.storage = values.any(STORAGE);
        }

        boolean isCustom() {
            return seed % ROUND >= RESOURCES.size();
        }

        boolean fails(Executable step, List<AssertionError> failures) {
            try {
                step.execute();
                return false;
            } catch (Throwable e) {
                failures.add(
                        new AssertionError(
                                "with -Dseed=" + seed + ": " + e + "\nlast write: " + lastWrite,
                                e));
                return true;
            }
        }

        void step(ServedClient client, boolean restarted) throws Exception {
            if (!restarted && isCustom()) {
                writeCustom(client);
            } else if (!restarted) {
                writeBuiltIn(client, RESOURCES.get((int) (seed % ROUND)));
            }
            for (ServedObject each : objects.stream().flatMap(List::stream).toList()) {
                awaitServed(client, each);
                ObjectNode object = each.readInEveryWay(client);
                ServedObject.assertSame(
                        "restart", beforeRestart.computeIfAbsent(each, _ -> object), object);
                if (each.kind().kind().equals("Thing")) {
                    ServedObject.read(client, each.path() + "/scale", JSON);
                    JsonNode document =
                            JsonText.read(
                                    ServedObject.read(
                                            client,
                                            "/openapi/v3/apis/" + each.kind().apiVersion(),
                                            JSON));
                    assertThat(
                                    document.at("/components/schemas")
                                            .has(
                                                    "io.%s.%s.Thing"
                                                            .formatted(
                                                                    name, each.kind().version())))
                            .isTrue();
                }
            }
            if (restarted) {
                for (List<ServedObject> versions : objects.reversed()) {
                    values.any(versions).patchInEveryWay(client);
                    values.any(versions).delete(client);
                }
            }
        }

        private static void awaitServed(ServedClient client, ServedObject object) {
            if (object.kind().kind().equals("Thing")) {
                for (String path :
                        List.of(
                                object.collection(),
                                "/openapi/v3/apis/" + object.kind().apiVersion())) {
                    Eventually.until(
                            path,
                            () ->
                                    client.call("GET", path, admin("Accept", JSON), "").status()
                                            != 404);
                }
            }
        }

        private void writeBuiltIn(ServedClient client, ResourceDefinition resource)
                throws Exception {
            if (resource.namespaced()) {
                write(
                        client,
                        "POST",
                        "/api/v1/namespaces",
                        JSON,
                        Json.of("metadata", Json.of("name", name)));
            }
            RandomObjects generator = new RandomObjects(SCHEMA, resource, values);
            ObjectNode valid = generator.valid(name, seed);
            ServedObject served = served(resource, Trees.name(valid));
            create(client, served, valid, generator::change);
            update(client, served, generator::change, resource.subresource("status").isPresent());
            objects.add(
                    versions(resource).stream().map(each -> served(each, served.name())).toList());
        }

        private ServedObject served(ResourceDefinition resource, String objectName) {
            String version =
                    (resource.group().isEmpty() ? "/api/" : "/apis/") + resource.gvk().apiVersion();
            String scope = resource.namespaced() ? "/namespaces/" + name : "";
            return new ServedObject(
                    resource.gvk(), version + scope + "/" + resource.plural(), objectName);
        }

        private void writeCustom(ServedClient client) throws Exception {
            RandomDefinitions generator = new RandomDefinitions(values);
            String group = name + ".io";
            ObjectNode valid = RandomDefinitions.valid(group);
            ServedObject served =
                    served(
                            ResourceTable.builtIn().find(GroupVersionKind.of(valid)).orElseThrow(),
                            Trees.name(valid));
            ObjectNode definition = create(client, served, valid, generator::change);
            List<ServedObject> versions =
                    Stream.of("v1", "v2")
                            .map(each ->
                                    new ServedObject(
                                            new GroupVersionKind(group, each, "Thing"),
                                            "/apis/" + group + "/" + each + "/things",
                                            name))
                            .toList();
            ServedObject thing = values.any(versions);
            awaitServed(client, thing);
            ObjectNode empty =
                    Json.of(
                            "apiVersion",
                            thing.kind().apiVersion(),
                            "kind",
                            "Thing",
                            "metadata",
                            Json.of("name", name),
                            "spec",
                            Trees.object());
            create(client, thing, empty, object -> generator.change(object, definition));
            update(client, thing, object -> generator.change(object, definition), true);
            objects.addAll(List.of(List.of(served), versions));
        }

        /** Keeps the changes that a dry run accepts, since many fields can't be updated. */
        private ObjectNode create(
                ServedClient client,
                ServedObject served,
                ObjectNode valid,
                Consumer<ObjectNode> change)
                throws Exception {
            ObjectNode object = valid;
            String type = values.any(List.of(JSON, JSON, JSON, YAML));
            for (int i = 0; i < CHANGES; i++) {
                ObjectNode changed = object.deepCopy();
                change.accept(changed);
                if (count(
                        write(
                                client,
                                "POST",
                                served.collection() + "?dryRun=All",
                                type,
                                changed))) {
                    object = changed;
                }
            }
            ServedClient.Reply created = write(client, "POST", served.collection(), type, object);
            assertThat(created.status()).as(created.body()).isEqualTo(201);
            return object;
        }

        private void update(
                ServedClient client,
                ServedObject served,
                Consumer<ObjectNode> change,
                boolean hasStatus)
                throws Exception {
            ObjectNode object = served.get(client);
            for (int i = 0; i < CHANGES; i++) {
                ObjectNode changed = object.deepCopy();
                Trees.child(changed, "metadata").remove("managedFields");
                change.accept(changed);
                boolean status = hasStatus && !changed.path("status").equals(object.path("status"));
                String path = served.path() + (status ? "/status" : "") + "?fieldManager=m";
                String type =
                        values.any(
                                served.kind().kind().equals("Thing")
                                        ? List.of(JSON, MERGE, JSON_PATCH, APPLY)
                                        : List.of(JSON, MERGE, JSON_PATCH, APPLY, STRATEGIC));
                JsonNode body = changed;
                if (type.equals(JSON_PATCH)) {
                    body =
                            Trees.array()
                                    .addAll(
                                            changed.propertyStream()
                                                    .map(each ->
                                                            Json.of(
                                                                    "op",
                                                                    "add",
                                                                    "path",
                                                                    "/" + each.getKey(),
                                                                    "value",
                                                                    each.getValue()))
                                                    .toList());
                }
                ServedClient.Reply reply =
                        write(
                                client,
                                type.equals(JSON) ? "PUT" : "PATCH",
                                type.equals(APPLY) ? path + "&force=true" : path,
                                type,
                                body);
                if (count(reply) || reply.status() == 409) {
                    object = served.get(client);
                }
            }
        }

        private boolean count(ServedClient.Reply reply) {
            tried++;
            accepted += reply.status() < 300 ? 1 : 0;
            return reply.status() < 300;
        }

        private ServedClient.Reply write(
                ServedClient client, String method, String path, String type, JsonNode body)
                throws Exception {
            String text = ExtremeValues.body(body);
            lastWrite = String.join(" ", method, path, type, text);
            ServedClient.Reply reply = client.call(method, path, admin("Content-Type", type), text);
            if (!UPSTREAMS_500.matcher(reply.body()).find()) {
                assertThat(reply.status()).as(reply.body()).isLessThan(500);
            }
            return reply;
        }
    }
}
