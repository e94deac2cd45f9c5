package io.jarnetes.launcher.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.log.Log;
import io.jarnetes.launcher.cluster.CommandLines;
import io.jarnetes.launcher.network.ApiProbe;
import io.jarnetes.net.server.WebServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The members are fakes, because `up` doesn't start real ones that disagree. */
class MemberAgreementTest {
    @TempDir Path dir;

    @ParameterizedTest
    @CsvSource({
        "1, 2, 5, 77, ''",
        "9, 2, 5, 77, they have different cluster IDs",
        "1, 1, 5, 77, they have the same member ID",
        "1, 2, 5, 78, they have different keys at the same revision",
        "1, 2, 6, 78, ''"
    })
    void theSecondMemberIsComparedWithTheFirst(
            int cluster, int id, int compacted, int hash, String conflict) throws IOException {
        try (WebServer first = member(1, 1, 5, 77);
                WebServer second = member(cluster, id, compacted, hash);
                ApiProbe one = EtcdProbe.probe("http://127.0.0.1:" + first.port(), null);
                ApiProbe two = EtcdProbe.probe("http://127.0.0.1:" + second.port(), null)) {
            assertThat(MemberAgreement.conflict(List.of(ask(one), ask(two))).orElse(""))
                    .isEqualTo(conflict);
        }
    }

    private MemberAnswers ask(ApiProbe probe) {
        return MemberAnswers.ask(new CommandLines.Member("etcd", dir, "", ""), probe);
    }

    private static WebServer member(int cluster, int id, int compacted, int hash)
            throws IOException {
        String answer =
                """
                {"header": {"cluster_id": "%s", "member_id": "%s", "revision": "8"},
                 "hash": %s, "compact_revision": "%s"}
                """
                        .formatted(cluster, id, hash, compacted);
        return new WebServer(
                new InetSocketAddress("127.0.0.1", 0),
                () -> null,
                Thread::startVirtualThread,
                (request, response) -> response.sendText(200, "application/json", answer),
                Log.none());
    }
}
