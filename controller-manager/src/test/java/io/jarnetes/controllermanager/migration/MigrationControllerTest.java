package io.jarnetes.controllermanager.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.FakeApiServer.Ask;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MigrationControllerTest {

    private static final Resource MIGRATIONS = Resource.STORAGE_VERSION_MIGRATIONS;
    private static final Resource CRDS =
            new Resource(
                    "apiextensions.k8s.io",
                    "v1",
                    "customresourcedefinitions",
                    "CustomResourceDefinition",
                    false);
    private static final Resource PIES = new Resource("example.com", "v2", "pies", "Pie", true);
    private static final int OBJECTS = 25;

    @AutoClose private final World world = new World();

    MigrationControllerTest() {
        List.of(MIGRATIONS, CRDS, PIES).forEach(world.server()::serve);
        world.put(
                CRDS,
                """
                {metadata: {name: pies.example.com, generation: 2},
                 spec: {versions: [{name: v1, storage: false}, {name: v2, storage: true}]},
                 status: {storedVersions: [v1, v2]}}
                """);
        for (int i = 10; i < 10 + OBJECTS; i++) {
            world.put(PIES, "{metadata: {namespace: ns, name: p" + i + "}}");
        }
    }

    private void migrate(String name, String resource) {
        world.store()
                .create(
                        MIGRATIONS,
                        "",
                        Json.of(
                                "metadata", Json.of("name", name),
                                "spec",
                                        Json.of(
                                                "resource",
                                                Json.of(
                                                        "group",
                                                        "example.com",
                                                        "resource",
                                                        resource))));
    }

    /** Starts a migration, which rests after its first page of ten objects. */
    private void begin() {
        migrate("m", "pies");
        world.start(MigrationController::start);
    }

    private void finish() {
        for (int page = 0; page < 4; page++) {
            world.advance(Duration.ofSeconds(1));
        }
    }

    private List<String> written() {
        return world.server().writes().stream()
                .filter(ask -> ask.resource().equals(PIES))
                .map(Ask::name)
                .toList();
    }

    private List<String> conditions(String name) {
        return world.get(MIGRATIONS, name).conditions().stream()
                .map(one -> one.type() + " " + one.status() + ": " + one.message())
                .toList();
    }

    private KubeObject crd() {
        return world.get(CRDS, "pies.example.com");
    }

    private List<String> storedVersions() {
        return Trees.texts(crd().status(), "storedVersions");
    }

    private void refuse(String name, int code) {
        refuse(name, code, "pies");
    }

    /**
     * @param about the resource that the error names
     */
    private void refuse(String name, int code, String about) {
        world.server()
                .refuse(ask ->
                        ask.name().equals(name)
                                ? ApiException.of(
                                        code,
                                        Json.of(
                                                "message",
                                                "no",
                                                "details",
                                                Json.of("kind", about, "name", name)))
                                : null);
    }

    @Test
    void allObjectsAreWrittenPageByPageAndTheOldVersionIsDropped() {
        begin();
        assertThat(written()).hasSize(10);
        assertThat(conditions("m")).containsExactly("Running True: The migration is running");
        assertThat(crd().condition("StorageMigrating").message())
                .isEqualTo("Migration m is running");
        assertThat(storedVersions()).containsExactly("v1", "v2");
        finish();
        assertThat(written()).hasSize(OBJECTS).doesNotHaveDuplicates();
        assertThat(conditions("m"))
                .containsExactly(
                        "Running False: Migration completed",
                        "Succeeded True: Migration completed");
        assertThat(crd().condition("StorageMigrating").reason()).isEqualTo("MigrationSucceeded");
        assertThat(storedVersions()).containsExactly("v2");
    }

    @Test
    void aRestartSkipsWhatWasWrittenSinceTheBeginning() {
        world.put(
                MIGRATIONS,
                """
                {metadata: {name: m}, spec: {resource: {group: example.com, resource: pies}},
                 status: {resourceVersion: '%d', conditions: [{type: Running, status: 'True'}]}}
                """
                        .formatted(world.store().revision()));
        world.edit(PIES, "p10", "{spec: {written: again}}");
        world.start(MigrationController::start);
        finish();
        assertThat(written()).hasSize(OBJECTS - 1).doesNotContain("p10");
        assertThat(world.get(MIGRATIONS, "m").conditionTrue("Succeeded")).isTrue();
    }

    @Test
    void aCrdThatChangedMeanwhileKeepsItsVersions() {
        begin();
        world.edit(
                CRDS,
                "pies.example.com",
                "{spec: {versions: [{name: v1, storage: true}, {name: v2}]}}");
        finish();
        assertThat(crd().condition("StorageMigrating").message()).endsWith("a generation mismatch");
        assertThat(storedVersions()).containsExactly("v1", "v2");
    }

    @Test
    void aRefusedWriteFailsTheMigrationAndKeepsTheVersions() {
        refuse("p22", 422);
        begin();
        finish();
        assertThat(conditions("m"))
                .contains(
                        "Failed True: 13/25 not yet migrated. migration encountered unhandled error: no");
        assertThat(crd().condition("StorageMigrating").reason()).isEqualTo("MigrationFailed");
        assertThat(storedVersions()).containsExactly("v1", "v2");
    }

    @Test
    void aTransientErrorIsShownAndTriedAgain() {
        refuse("p12", 503);
        begin();
        assertThat(conditions("m"))
                .containsExactly(
                        "Running True: The migration is running, 23/25 objects not yet migrated; transient error: no");
        world.server().refuse(_ -> null);
        world.advance(Duration.ofHours(1));
        finish();
        assertThat(written()).containsOnlyOnce("p10", "p34");
        assertThat(storedVersions()).containsExactly("v2");
    }

    @ParameterizedTest
    @CsvSource({"404", "409"})
    void anObjectThatOthersDeletedOrWroteIsDone(int code) {
        refuse("p12", code);
        begin();
        finish();
        assertThat(storedVersions()).containsExactly("v2");
    }

    @Test
    void anObjectThatAdmissionRefusesAsNotFoundIsNotDone() {
        refuse("p12", 404, "namespaces");
        begin();
        finish();
        assertThat(world.get(MIGRATIONS, "m").conditionTrue("Failed")).isTrue();
        assertThat(storedVersions()).containsExactly("v1", "v2");
    }

    @Test
    void anExpiredListIsReadAgain() {
        begin();
        AtomicInteger lists = new AtomicInteger();
        world.server()
                .refuse(ask ->
                        ask.resource().equals(PIES)
                                        && ask.name().isEmpty()
                                        && lists.getAndIncrement() == 0
                                ? ApiException.of(
                                        410, Json.of("metadata", Json.of("continue", "ns/p19")))
                                : null);
        finish();
        assertThat(written()).hasSize(OBJECTS).doesNotHaveDuplicates();
    }

    @Test
    void aSecondMigrationWaitsUntilTheFirstIsDeleted() {
        refuse("p12", 503);
        begin();
        migrate("a", "pies");
        world.settle();
        assertThat(conditions("a")).isEmpty();
        world.server().refuse(_ -> null);
        world.delete(MIGRATIONS, "m");
        finish();
        assertThat(world.get(MIGRATIONS, "a").conditionTrue("Succeeded")).isTrue();
    }

    @Test
    void anUnknownResourceFailsAfterAMinute() {
        migrate("m", "cakes");
        world.start(MigrationController::start);
        world.advance(Duration.ofSeconds(58));
        assertThat(conditions("m")).hasSize(1);
        world.advance(Duration.ofSeconds(2));
        assertThat(conditions("m"))
                .containsExactly(
                        "Running False: Migration completed",
                        "Failed True: resource does not exist in discovery");
    }
}
