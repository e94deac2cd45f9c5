package io.jarnetes.apiserver.server.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.schema.defaults.Defaults;
import io.jarnetes.apiserver.server.registry.AdmissionHook;
import io.jarnetes.apiserver.server.registry.DeleteOptions;
import io.jarnetes.apiserver.server.registry.Environment;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.builtin.BuiltInKinds;
import io.jarnetes.apiserver.server.registry.builtin.BuiltInRegistry;
import io.jarnetes.apiserver.server.registry.conversion.BuiltInConverter;
import io.jarnetes.apiserver.server.registry.declaration.SchemaCheck;
import io.jarnetes.apiserver.server.registry.declaration.ServiceSettings;
import io.jarnetes.apiserver.server.registry.managedfields.SchemaFieldManager;
import io.jarnetes.apiserver.server.registry.managedfields.ServerSideApply;
import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import io.jarnetes.apiserver.server.storage.Storage;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubemodel.Trees;
import java.time.Clock;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Tests what happens when somebody changes the objects of flow control. */
class FlowControlBootstrapTest {

    private static final String LEVELS = "prioritylevelconfigurations";
    private static final String SCHEMAS = "flowschemas";

    private final Clock clock = Clock.systemUTC();
    private final FakeEtcdKv etcd = new FakeEtcdKv();
    private final Storage storage;
    private final Seeder seeder;
    private final FlowControlBootstrap flows;

    FlowControlBootstrapTest() {
        Schema schema = Schema.builtIn();
        TreeCodec codec = TreeCodec.of(schema);
        storage =
                new Storage(
                        etcd,
                        codec,
                        new Defaults(schema, clock),
                        Storage.Settings.plain(),
                        new Supervisor(Log.none(), failure -> {}),
                        Log.none());
        storage.start();
        Environment environment =
                new Environment(
                        clock,
                        new Random(1),
                        new Defaults(schema, clock),
                        new SchemaFieldManager(new BuiltInKinds(schema, codec), codec));
        Registry registry =
                BuiltInRegistry.create(
                        ResourceTable.builtIn(),
                        storage,
                        environment,
                        new BuiltInConverter(codec),
                        3600,
                        ServiceSettings.of(List.of("10.0.0.0/24")),
                        true,
                        SchemaCheck.NONE);
        seeder = new Seeder(registry, Runnable::run);
        ServerSideApply applier =
                new ServerSideApply(new BuiltInKinds(Schema.builtIn(), codec), codec);
        flows = new FlowControlBootstrap(seeder, applier, clock);
        flows.run();
    }

    @AfterEach
    void close() {
        storage.close();
    }

    private ObjectNode get(String resource, String name) {
        return seeder.get(FlowControlBootstrap.GROUP, resource, "", name).orElseThrow();
    }

    private void change(String resource, String name, Consumer<ObjectNode> change) {
        seeder.update(
                FlowControlBootstrap.GROUP,
                resource,
                "",
                name,
                current -> {
                    ObjectNode next = java.util.Objects.requireNonNull(current);
                    change.accept(next);
                    return next;
                });
    }

    private void delete(String resource, String name) {
        seeder.store(FlowControlBootstrap.GROUP, resource)
                .delete(
                        RequestContext.internal(""),
                        name,
                        DeleteOptions.DEFAULT,
                        AdmissionHook.NONE);
    }

    private long precedence(String name) {
        return Trees.number(get(SCHEMAS, name), 0, "spec", "matchingPrecedence");
    }

    private static void precedence(ObjectNode schema, int precedence) {
        Trees.child(schema, "spec").put("matchingPrecedence", precedence);
    }

    private static void mark(ObjectNode object, String value) {
        Trees.child(Trees.child(object, "metadata"), "annotations")
                .put("apf.kubernetes.io/autoupdate-spec", value);
    }

    @Test
    void restoresDeletedAndAutoUpdatedDefaults() {
        delete(SCHEMAS, "probes");
        change(SCHEMAS, "service-accounts", schema -> precedence(schema, 7));
        change(
                SCHEMAS,
                "global-default",
                schema -> {
                    precedence(schema, 7);
                    mark(schema, "false");
                });
        change(
                LEVELS,
                "exempt",
                level ->
                        Trees.child(Trees.child(level, "spec"), "exempt")
                                .put("nominalConcurrencyShares", 5));
        flows.keep();
        assertThat(precedence("probes")).isEqualTo(2);
        assertThat(precedence("service-accounts")).isEqualTo(9000);
        assertThat(precedence("global-default")).isEqualTo(7);
        assertThat(get(LEVELS, "exempt").at("/spec/exempt/nominalConcurrencyShares").asInt())
                .isEqualTo(5);
    }

    @Test
    void keepWritesOnlyChanges() {
        String before = get(SCHEMAS, "probes") + "" + get(LEVELS, "workload-low");
        flows.keep();
        assertThat(get(SCHEMAS, "probes") + "" + get(LEVELS, "workload-low")).isEqualTo(before);
    }

    @Test
    void theDanglingConditionFollowsThePriorityLevel() {
        flows.statuses();
        assertThat(condition("service-accounts")).isEqualTo("False Found");
        delete(LEVELS, "workload-low");
        flows.statuses();
        assertThat(condition("service-accounts")).isEqualTo("True NotFound");
        assertThat(condition("probes")).isEqualTo("False Found");
        flows.keep();
        flows.statuses();
        assertThat(condition("service-accounts")).isEqualTo("False Found");
    }

    private String condition(String name) {
        return Trees.items(get(SCHEMAS, name), "status", "conditions").stream()
                .map(each -> Trees.text(each, "status") + " " + Trees.text(each, "reason"))
                .findFirst()
                .orElse("none");
    }
}
