package io.jarnetes.etcd.ctl.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.access.client.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Compares with the output of upstream's programs. */
class TableTest {
    private static final Table STATUS =
            new Table(
                    List.of("hash", "total_keys", "name"),
                    List.of(List.of("46071e71", "0", Bytes.of("é"))));

    @Test
    void bordersAreAsciiUntil36() {
        assertThat(STATUS.text(false))
                .isEqualTo(
                        Bytes.of(
                                """
                                +----------+------------+------+
                                |   HASH   | TOTAL KEYS | NAME |
                                +----------+------------+------+
                                | 46071e71 |          0 |    é |
                                +----------+------------+------+
                                """));
    }

    @Test
    void bordersAreBoxCharactersSince37() {
        assertThat(STATUS.text(true))
                .isEqualTo(
                        Bytes.of(
                                """
                                ┌──────────┬────────────┬──────┐
                                │   HASH   │ TOTAL KEYS │ NAME │
                                ├──────────┼────────────┼──────┤
                                │ 46071e71 │          0 │    é │
                                └──────────┴────────────┴──────┘
                                """));
    }
}
