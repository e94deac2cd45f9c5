package io.jarnetes.console.ripple;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.backup.values.Ref;
import io.jarnetes.backup.writes.Author;
import io.jarnetes.backup.writes.Requests.Command;
import io.jarnetes.backup.writes.Write;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StartTest {
    private final List<Write> writes = new ArrayList<>();

    /** Revisions count from 1. */
    private void write(String client, String session, @Nullable Long millis, String key) {
        write(client, session, millis, null, key);
    }

    private void write(
            String client,
            String session,
            @Nullable Long millis,
            @Nullable Long stamp,
            String key) {
        writes.add(
                new Write(
                        writes.size() + 1,
                        key,
                        "created",
                        millis,
                        stamp,
                        new Ref(key.split("/", 2)[0], "", "", ""),
                        null,
                        null,
                        new Author(
                                client.isEmpty() ? "controllers" : Author.CLIENT,
                                client,
                                "",
                                "",
                                false),
                        new Command("", session),
                        key.startsWith("ResourceQuota") ? List.of("status.used") : List.of(),
                        null,
                        false,
                        null));
    }

    private List<String> starts(int limit) {
        return Start.latest(writes, limit).stream()
                .map(start -> start.from() + " " + start.write().key() + " +" + start.others())
                .toList();
    }

    @Test
    void aRunOfKubectlIsOneCommandWhateverItsTiming() {
        write("kubectl", "drain", 0L, "Node/a");
        write("kubectl", "expose", 1L, "IPAddress/a");
        write("kubectl", "expose", 2L, "RangeAllocation/a");
        write("kubectl", "expose", 3L, "Service/a");
        write("", "", 4L, "Endpoints/a");
        write("kubectl", "drain", 5_000L, "Pod/a");
        write("kubectl", "drain", 9_000L, "Pod/a");
        write("kubectl", "create", 9_001L, "IPAddress/b");
        assertThat(starts(9)).containsExactly("8 IPAddress/b +0", "2 Service/a +0", "1 Node/a +1");
    }

    @Test
    void withoutSessionsAPauseEndsAClientsCommand() {
        write("helm", "", null, "Secret/old");
        write("helm", "", null, "Secret/older");
        write("helm", "", 0L, "Secret/a");
        write("curl", "", 100L, "Pod/a");
        write("helm", "", 400L, "Service/a");
        write("helm", "", 800L, "Job/a");
        write("helm", "", 1_400L, "Secret/b");
        assertThat(starts(9))
                .containsExactly(
                        "7 Secret/b +0",
                        "4 Pod/a +0",
                        "3 Secret/a +2",
                        "2 Secret/older +0",
                        "1 Secret/old +0");
    }

    @Test
    void theLimitCountsCommandsAndNotWrites() {
        write("kubectl", "old", 0L, "Pod/old");
        for (int i = 0; i < 100; i++) {
            write("kubectl", "apply", 0L, "Pod/" + i);
        }
        assertThat(starts(1)).containsExactly("2 Pod/0 +99");
    }

    @Test
    void aPodIsNotAboutItsQuota() {
        write("kubectl", "run", 0L, "ResourceQuota/q");
        write("kubectl", "run", 1L, "Pod/a");
        assertThat(starts(9)).containsExactly("1 Pod/a +0");
    }

    @Test
    void inTheHistoryTheObjectsOwnTimesTellThePauses() {
        for (int i = 0; i < 230; i++) {
            write("kubectl-create", "", null, i / 50 * 1000L, "ConfigMap/" + i);
        }
        write("", "", null, 60_000L, "Lease/a");
        write("kubectl-create", "", null, null, "ConfigMap/deleted");
        write("kubectl-create", "", null, null, "ConfigMap/too");
        assertThat(starts(9)).containsExactly("232 ConfigMap/deleted +1", "1 ConfigMap/0 +229");
    }
}
