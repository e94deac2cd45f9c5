package io.jarnetes.backup.salvage;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.backup.export.Export;
import io.jarnetes.backup.export.ExportStream;
import io.jarnetes.backup.export.Request;
import io.jarnetes.backup.registry.Registry;
import io.jarnetes.backup.values.Ref;
import io.jarnetes.etcd.raft.message.HardState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Exports a namespace from a history with gaps. */
class SalvagedExportTest {
    private static final String SHOP = "/registry/namespaces/shop";
    private static final String MAPS = "/registry/configmaps/shop/";

    @TempDir Path dir;
    private ExampleMember member;

    @BeforeEach
    void start() {
        member = new ExampleMember(dir, 4096);
        member.save("/registry/namespaces/default", object("Namespace", "name", "default"));
        member.save(SHOP, object("Namespace", "name", "shop"));
    }

    @AfterEach
    void stop() {
        member.close();
    }

    private static String object(String kind, String field, String value) {
        return "{\"apiVersion\":\"v1\",\"kind\":\"%s\",\"metadata\":{\"%s\":\"%s\"}}"
                .formatted(kind, field, value);
    }

    private static String map(String name) {
        return object("ConfigMap", "name", name);
    }

    private static String export(SalvagedStore store, boolean uncertain) {
        return export(store, "ns/shop", 0, uncertain);
    }

    private static String export(SalvagedStore store, String word, long since, boolean uncertain) {
        Request request =
                new Request(
                        word,
                        "",
                        0,
                        since,
                        /* secrets= */ false,
                        /* owned= */ false,
                        uncertain,
                        /* folder= */ false);
        Export export =
                new Export(
                        new Registry(store, StoredValues.inClear(), "/registry"),
                        request,
                        () -> {});
        List<String> names = new ArrayList<>();
        new ExportStream(export, each -> names.add(Ref.of(each).name()))
                .print(words -> String.join(" ", words));
        return names + "\n" + String.join("\n", export.sentences());
    }

    @Test
    void aNamespaceWithoutATraceIsNotCalledDeleted() throws IOException {
        member.save(MAPS + "prices", map("prices"));
        assertThat(export(member.salvage(null, member.wal(2)), MAPS + "prices", 0, true))
                .contains("[shop, prices]", "they are needed: namespaces/shop")
                .doesNotContain("deleted too");
    }

    @Test
    void aWholeWalTellsWhatWasDeletedEarlier() throws IOException {
        member.save(MAPS + "early", map("early"));
        member.save(MAPS + "prices", map("prices"));
        member.remove(MAPS + "early");
        member.save(SHOP, object("Namespace", "deletionTimestamp", "2030-01-02T03:04:05Z"));
        member.remove(MAPS + "prices");
        member.remove(SHOP);
        assertThat(export(member.salvage(member.withoutHistory(), member.wal(0)), false))
                .contains(
                        "[shop, prices]",
                        "at revision 6, before its deletion began",
                        "from the WAL: namespaces/shop, configmaps/shop/prices",
                        "before: configmaps/shop/early")
                .doesNotContain("may");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void contentOutlivesItsNamespaceAndItsRevisions(boolean withDatabase) throws IOException {
        member.apply(
                Requests.put(MAPS + "prices", map("old")),
                Requests.put(MAPS + "prices", map("new")),
                Requests.delete(MAPS + "prices", ""));
        member.remove(SHOP);
        assertThat(
                        export(
                                member.salvage(
                                        withDatabase ? member.withoutHistory() : null,
                                        member.wal(2)),
                                true))
                .contains("[shop, new]", "made up", "may have been deleted");
    }

    @Test
    void uncertainValuesComeOnlyOnRequest() throws IOException {
        member.save(MAPS + "a", map("committed"));
        member.save(MAPS + "a", map("proposed"));
        member.save(MAPS + "b", map("unborn"));
        SalvagedStore store =
                member.salvage(
                        null, member.wal(wal -> wal.save(new HardState(2, 0, 3), member.entries)));
        assertThat(export(store, false))
                .contains(
                        "[shop, committed]",
                        "--uncertain exports a newer value",
                        "stored: configmaps/shop/b");
        assertThat(export(store, true)).contains("[shop, proposed, unborn]", "uncertain, because");
    }

    @Test
    void aLostNamespaceWithContentIsNotDeleted() throws IOException {
        member.save("/registry/configmaps/lost/old", map("old"));
        member.save("/registry/configmaps/lost/live", map("live"));
        member.remove("/registry/configmaps/lost/old");
        assertThat(export(member.salvage(member.bytes(), null), "ns/lost", 0, false))
                .contains("[lost, live]", "before: configmaps/lost/old");
    }

    @Test
    void onlyADeletionBeforeThatOfTheNamespaceMayBeOnPurpose() throws IOException {
        member.save("/registry/configmaps/lost/early", map("early"));
        member.save("/registry/configmaps/lost/late", map("late"));
        member.remove("/registry/configmaps/lost/early");
        member.save(
                "/registry/namespaces/lost",
                object("Namespace", "deletionTimestamp", "2030-01-02T03:04:05Z"));
        member.remove("/registry/configmaps/lost/late");
        assertThat(export(member.salvage(member.bytes(), null), "ns/lost", 0, false))
                .contains("early, late]", "on purpose: configmaps/lost/early\n");
    }

    @Test
    void anUndecidedDeletionIsNamed() throws IOException {
        member.save(MAPS + "a", map("a"));
        member.remove(MAPS + "a");
        Path wal = member.wal(log -> log.save(new HardState(2, 0, 3), member.entries));
        assertThat(export(member.salvage(null, wal), "cm", 3, false))
                .contains("may have been deleted; export each by name: configmaps/shop/a");
    }

    @Test
    void aDamagedValueIsAFailure() throws IOException {
        member.save(MAPS + "large", map("x".repeat(20_000)));
        byte[] file = member.bytes();
        int page = (ExampleMember.find(file, "xxxx") / 4096 + 2) * 4096;
        Arrays.fill(file, page, page + 4096, (byte) 0);
        assertThat(export(member.salvage(file, null), false))
                .contains("missing or incomplete: configmaps/shop/large");
    }
}
