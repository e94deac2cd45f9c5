package io.jarnetes.console.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.backup.writes.Author;
import io.jarnetes.backup.writes.Requests.Command;
import io.jarnetes.backup.writes.Write;
import io.jarnetes.etcd.access.reader.KeyChange;
import io.jarnetes.etcd.access.reader.Pair;
import java.util.List;
import org.junit.jupiter.api.Test;

class JournalTest {
    @Test
    void oldWritesLoseTheirValuesBeforeTheyAreDropped() {
        Journal journal = new Journal(0, 0.25);
        byte[] value = new byte[1 << 20];
        Author author = new Author("etcd", "", "", "none", false);
        for (int revision = 1; revision <= Journal.MAX_WRITES / 4 + 5; revision++) {
            journal.add(
                    new Journal.Entry(
                            new KeyChange(null, new Pair("k", value, 1, revision, revision, 0)),
                            new Write(
                                    revision,
                                    "k",
                                    "changed",
                                    null,
                                    null,
                                    null,
                                    null,
                                    null,
                                    author,
                                    Command.UNKNOWN,
                                    List.of(),
                                    null,
                                    false,
                                    null)));
        }
        assertThat(journal.base()).isEqualTo(5);
        assertThat(journal.newestFirst())
                .hasSize(Journal.MAX_WRITES / 4)
                .filteredOn(entry -> entry.change.valueBytes() > 0)
                .hasSize(4)
                .allMatch(entry -> entry.revision() > journal.head() - 4);
    }
}
