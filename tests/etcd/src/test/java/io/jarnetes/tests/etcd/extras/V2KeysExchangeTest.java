package io.jarnetes.tests.etcd.extras;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.extras.EtcdExtras;
import io.jarnetes.etcd.server.start.Hand;
import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.Server;
import io.jarnetes.etcd.server.start.ServerProgram;
import io.jarnetes.tests.etcd.ctl.Workload;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A data directory with keys of API v2 is passed from upstream's etcd to ours and back. */
@Tag("etcd")
@Execution(ExecutionMode.CONCURRENT)
class V2KeysExchangeTest {
    private static final int STEPS = 60;
    private static final String V2 = "--enable-v2";

    @TempDir Path folder;

    /** Members of 3.5 keep v2 keys. Members of 3.6 have no store for them and refuse to start. */
    @ParameterizedTest
    @CsvSource({"3.4.23,false", "3.4.23,true", "3.5.30,false", "3.5.30,true"})
    void keysOfApiV2AreNotLost(String version, boolean snapshots) {
        Place place = Place.cluster(folder, 1).getFirst();
        ServerProgram theirs = ServerProgram.theirs(version);
        String[] flags = snapshots ? new String[] {"--snapshot-count=25", V2} : new String[] {V2};
        Workload work = new Workload(version.hashCode());
        try (Server server = Server.start(theirs, place, flags);
                Hand hand = server.hand()) {
            hand.putV2("a", "kept");
            work.data(hand, STEPS);
            server.end(true);
        }
        try (Server server =
                Server.launch(ServerProgram.ours("3.6").with(new EtcdExtras()), place)) {
            assertThat(server.awaitEnd()).isEqualTo(1);
            assertThat(server.log())
                    .contains(
                            snapshots
                                    ? "detected disallowed custom content in v2store"
                                    : "detected disallowed v2 WAL");
        }
        try (Server server =
                        Server.start(
                                ServerProgram.ours("3.5").with(new EtcdExtras()), place, flags);
                Hand hand = server.hand()) {
            assertThat(hand.getV2("a")).contains("kept");
            work.data(hand, STEPS);
            server.end(false);
        }
        try (Server server = Server.start(ServerProgram.theirs("3.5.30"), place, flags);
                Hand hand = server.hand()) {
            assertThat(hand.getV2("a")).contains("kept");
            server.end(false);
        }
    }
}
