package io.jarnetes.apiserver.server.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.RawTree;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.schema.defaults.Defaults;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.authorization.EscalationCheck;
import io.jarnetes.apiserver.server.authorization.RbacAuthorizer;
import io.jarnetes.apiserver.server.authorization.RbacPolicy;
import io.jarnetes.apiserver.server.registry.builtin.BuiltInKinds;
import io.jarnetes.apiserver.server.registry.builtin.BuiltInRegistry;
import io.jarnetes.apiserver.server.registry.conversion.BuiltInConverter;
import io.jarnetes.apiserver.server.registry.core.pods.PodWarnings;
import io.jarnetes.apiserver.server.registry.declaration.SchemaCheck;
import io.jarnetes.apiserver.server.registry.declaration.ServiceSettings;
import io.jarnetes.apiserver.server.registry.generic.GenericStore;
import io.jarnetes.apiserver.server.registry.managedfields.SchemaFieldManager;
import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import io.jarnetes.apiserver.server.storage.Storage;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.AddressRange;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Guards of the stores that need what no transcript has: old data, a clock, admission, two ranges.
 */
class GuardsTest {

    private static final String RBAC = "rbac.authorization.k8s.io";
    private static final String POD =
            "{metadata: {name: x}, spec: {nodeName: a, containers: [{name: c, image: i}]}}";
    private static final RequestContext BOB =
            new RequestContext(
                    new UserInfo("bob", List.of()),
                    "ns",
                    false,
                    "",
                    null,
                    FieldValidation.IGNORE,
                    Instant.MAX,
                    warning -> {});

    private final Storage storage;
    private final Registry registry;

    GuardsTest() {
        Clock clock = Clock.fixed(Instant.parse("2030-01-01T00:00:00Z"), ZoneOffset.UTC);
        Schema schema = Schema.builtIn();
        TreeCodec codec = TreeCodec.of(schema);
        Defaults defaults = new Defaults(schema, clock);
        storage =
                new Storage(
                        new FakeEtcdKv(),
                        codec,
                        defaults,
                        Storage.Settings.plain(),
                        new Supervisor(Log.none(), failure -> {}),
                        Log.none());
        storage.start();
        registry =
                BuiltInRegistry.create(
                        ResourceTable.builtIn(),
                        storage,
                        new Environment(
                                clock,
                                new Random(1),
                                defaults,
                                new SchemaFieldManager(new BuiltInKinds(schema, codec), codec)),
                        new BuiltInConverter(codec),
                        3600,
                        new ServiceSettings(
                                List.of(
                                        AddressRange.parse("10.0.0.4/30"),
                                        AddressRange.parse("fd00::/112")),
                                30_000,
                                1),
                        true,
                        SchemaCheck.NONE);
    }

    @AfterEach
    void close() {
        storage.close();
    }

    private static ObjectNode object(String kind, String yaml) {
        try {
            ObjectNode object =
                    (ObjectNode)
                            RawTree.read(yaml.getBytes(StandardCharsets.UTF_8), MediaType.YAML)
                                    .tree();
            return object.put("apiVersion", kind.equals("Role") ? RBAC + "/v1" : "v1")
                    .put("kind", kind);
        } catch (DecodeException e) {
            throw new IllegalArgumentException(yaml, e);
        }
    }

    private GenericStore with(String kind, String yaml) {
        GenericStore store = (GenericStore) registry.store("", kind.toLowerCase(Locale.ROOT) + "s");
        store.create(BOB, "", object(kind, yaml), AdmissionHook.NONE);
        return store;
    }

    private static ObjectNode change(Store store, Consumer<ObjectNode> change) {
        return store.update(BOB, "x", Objects::requireNonNull, false, mutating(change)).object();
    }

    /** Stores a change without any check. */
    private static void force(GenericStore store, Consumer<ObjectNode> change) {
        store.rawUpdate(
                BOB,
                "x",
                object -> {
                    change.accept(object);
                    return object;
                });
    }

    private static AdmissionHook mutating(Consumer<ObjectNode> change) {
        return new AdmissionHook() {
            @Override
            public void mutate(ObjectNode object, @Nullable ObjectNode old) {
                change.accept(object);
            }

            @Override
            public void validate(@Nullable ObjectNode object, @Nullable ObjectNode old) {}
        };
    }

    private static ObjectNode delete(Store pods, long seconds) {
        pods.delete(
                BOB, "x", new DeleteOptions(seconds, null, null, null, null), AdmissionHook.NONE);
        return pods.find("ns", "x").orElseThrow();
    }

    @Test
    void anUpdateKeepsStoredErrorsAndDisabledFieldsButAddsNone() {
        GenericStore pods = with("Pod", POD);
        force(
                pods,
                pod ->
                        pod.withObject("/spec")
                                .put("hostnameOverride", "NOT VALID")
                                .putObject("schedulingGroup")
                                .put("podGroupName", "g"));
        ObjectNode changed = change(pods, pod -> pod.withObject("/metadata/labels").put("a", "b"));
        assertThat(Trees.text(changed, "spec", "schedulingGroup", "podGroupName")).isEqualTo("g");
        assertThatThrownBy(
                        () -> change(pods, pod -> pod.withObject("/metadata/labels").put("a", "?")))
                .hasMessageContaining("metadata.labels: Invalid value")
                .hasMessageNotContaining("hostnameOverride");
    }

    @Test
    void admissionSeesNoSystemFieldsOfTheClient() {
        List<String> seen = new ArrayList<>();
        ObjectNode map =
                object(
                        "ConfigMap",
                        "{metadata: {name: x, uid: mine, deletionTimestamp: '2020-01-01T00:00:00Z'}}");
        registry.store("", "configmaps")
                .create(
                        BOB,
                        "",
                        map,
                        mutating(object -> seen.addAll(Meta.of(object).propertyNames())));
        assertThat(seen).containsExactly("name", "namespace");
    }

    @Test
    void admissionCannotMoveAnAppliedObjectToAnotherNamespace() {
        AdmissionHook moving = mutating(object -> Meta.of(object).put("namespace", "other"));
        assertThatThrownBy(() ->
                        registry.store("", "configmaps")
                                .update(
                                        BOB,
                                        "x",
                                        none -> object("ConfigMap", "{metadata: {name: x}}"),
                                        true,
                                        moving))
                .hasMessageContaining("does not match the namespace sent on the request");
    }

    @Test
    void aBindingNeedsThePodsResourceVersionIfItNamesOne() {
        with("Pod", POD.replace("nodeName: a, ", ""));
        ObjectNode binding =
                object(
                        "Binding",
                        "{metadata: {name: x, resourceVersion: '999'}, target: {name: a}}");
        assertThatThrownBy(() ->
                        registry.store("", "bindings").create(BOB, "", binding, AdmissionHook.NONE))
                .hasMessageContaining("Precondition failed: ResourceVersion in precondition: 999");
    }

    @Test
    void aShorterGracePeriodNeverEndsInThePast() {
        GenericStore pods = with("Pod", POD);
        force(
                pods,
                pod ->
                        Meta.of(pod)
                                .put("deletionTimestamp", "2030-01-01T00:00:10Z")
                                .put("deletionGracePeriodSeconds", 30));
        ObjectNode pod = delete(pods, 5);
        assertThat(Meta.text(pod, "deletionTimestamp")).isEqualTo("2030-01-01T00:00:00Z");
        assertThat(Meta.deletionGracePeriod(pod)).isEqualTo(1);
    }

    @Test
    void theLongestGracePeriodEndsAtATimeThatClientsCanRead() {
        assertThat(Meta.text(delete(with("Pod", POD), Long.MAX_VALUE), "deletionTimestamp"))
                .isEqualTo("2029-12-31T23:59:59Z");
    }

    @Test
    void aServiceGetsAndReleasesASecondAddressButCannotExchangeIt() {
        Store services =
                with(
                        "Service",
                        "{metadata: {name: x}, spec: {ports: [{port: 80}], clusterIP: 10.0.0.5}}");
        ObjectNode dual =
                change(
                        services,
                        each -> each.withObject("/spec").put("ipFamilyPolicy", "RequireDualStack"));
        assertThat(dual.at("/spec/clusterIPs/1").asString("")).startsWith("fd00::");
        assertThatThrownBy(() ->
                        change(
                                services,
                                each -> each.withArray("/spec/clusterIPs").set(1, "fd01::1")))
                .hasMessageContainingAll("spec.clusterIPs[1]", "may not change once set");
        ObjectNode single =
                change(
                        services,
                        each -> each.withObject("/spec").put("ipFamilyPolicy", "SingleStack"));
        assertThat(Trees.texts(single, "spec", "clusterIPs")).containsExactly("10.0.0.5");
        assertThat(
                        registry.store("networking.k8s.io", "ipaddresses")
                                .list(BOB, ListOptions.ALL)
                                .items())
                .hasSize(1);
    }

    @Test
    void aFullRangeIsTheServersFault() {
        String service = "{metadata: {name: NAME}, spec: {type: NodePort, ports: [{port: 80}]}}";
        with("Service", service.replace("NAME", "a"));
        assertThatThrownBy(() -> with("Service", service.replace("NAME", "b")))
                .hasMessage(
                        "Internal error occurred: failed to allocate a nodePort: range is full");
        with("Service", "{metadata: {name: c}, spec: {ports: [{port: 80}]}}");
        assertThatThrownBy(() -> with("Service", service.replace("NAME", "d")))
                .hasMessage(
                        "Internal error occurred: failed to allocate a serviceIP for Service \"d\": range is full");
    }

    @Test
    void aSecretHoldsExactlyOneMebibyte() {
        Store secrets = with("Secret", "{metadata: {name: x}}");
        String full = "a".repeat(1 << 20);
        change(secrets, secret -> secret.putObject("stringData").put("k", full));
        assertThatThrownBy(() ->
                        change(
                                secrets,
                                secret -> secret.putObject("stringData").put("k", full + "a")))
                .hasMessageContaining("data: Too long");
    }

    @Test
    void aNameWithVeryManyLabelsIsOnlyTooLong() {
        assertThat(NameRules.dns1123Subdomain("a.".repeat(100_000) + "a"))
                .containsExactly("must be no more than 253 characters");
    }

    @Test
    void errorsThatEachShowALargeValueEndEarly() {
        String owners = "{apiVersion: v1, kind: A, name: a, uid: a, controller: true},".repeat(500);
        assertThatThrownBy(() ->
                        with(
                                "ConfigMap",
                                "{metadata: {name: x, ownerReferences: [" + owners + "]}}"))
                .hasMessageEndingWith("further errors are not shown]");
    }

    @Test
    void warningsAboutPairsEndEarly() {
        String pod =
                "{spec: {containers: [{ports: [%s]}], volumes: [{secret: {items: [%s]}}]}}"
                        .formatted("{containerPort: 1},".repeat(50), "{path: a},".repeat(50));
        assertThat(PodWarnings.of(object("Pod", pod), "template")).hasSize(200);
    }

    /** Creates a role as a user without rights; admission adds a rule with lists of this length. */
    private void grant(int length) {
        Store roles =
                new GuardedStore(
                        registry.store(RBAC, "roles"),
                        new EscalationCheck(registry, new RbacAuthorizer(new RbacPolicy())));
        JsonNode list = FieldError.shown(Collections.nCopies(length, "a"));
        ObjectNode rule =
                Trees.object().set("verbs", list).set("apiGroups", list).set("resources", list);
        roles.create(
                BOB,
                "",
                object("Role", "{metadata: {name: x}}"),
                mutating(role -> role.putArray("rules").add(rule)));
    }

    @Test
    void rightsThatAdmissionAddsToARoleAreChecked() {
        assertThatThrownBy(() -> grant(1))
                .hasMessageContaining("is attempting to grant RBAC permissions not currently held");
    }

    @Test
    void aRuleForABillionRightsIsRefusedWithoutComparingThem() {
        assertThatThrownBy(() -> grant(1000))
                .hasMessageContaining("granting more than 50000 combinations");
    }
}
