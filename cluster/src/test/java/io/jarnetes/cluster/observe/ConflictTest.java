package io.jarnetes.cluster.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.access.reader.MemberReader.Hash;
import io.jarnetes.etcd.access.reader.MemberReader.Status;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConflictTest {
    @ParameterizedTest
    @CsvSource({
        "1, 2, 5, 77, none",
        "9, 2, 5, 77, CLUSTER_IDS",
        "1, 1, 5, 77, MEMBER_ID",
        "1, 2, 5, 78, KEYS",
        "1, 2, 6, 78, none"
    })
    void theSecondMemberIsComparedWithTheFirst(
            int cluster, int id, int compacted, int hash, String expected) {
        Optional<Conflict> found =
                Conflict.of(
                        List.of(member(1, 1, 9), member(cluster, id, 8)),
                        revision -> {
                            assertThat(revision).as("the revision that both have").isEqualTo(8);
                            return List.of(
                                    Optional.of(new Hash(5, 77)),
                                    Optional.of(new Hash(compacted, hash)));
                        });
        assertThat(found.map(Conflict::name).orElse("none")).isEqualTo(expected);
    }

    private static Status member(int cluster, int id, int revision) {
        return new Status(id, 0, 0, 0, 0, revision, 0, List.of(), cluster, "", false, 0);
    }
}
