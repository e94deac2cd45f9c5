package io.jarnetes.etcd.server;

import static io.jarnetes.etcd.client.AdminCalls.admin;
import static io.jarnetes.etcd.client.EtcdClient.await;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.etcd.client.EtcdClient;
import io.jarnetes.etcd.server.program.TestConfigs;
import io.jarnetes.etcd.server.start.Place;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LearnerTest {
    @TempDir private Path dir;

    @Test
    void aLearnerNeitherVotesEarlyNorLeadsNorTakesWrites() throws Exception {
        try (TestCluster cluster = TestCluster.plain(dir, 1).startAll()) {
            var place = Place.free(dir);
            EtcdClient leader = cluster.client();
            long id = await(admin(leader).add(List.of(place.peer().toString()), true)).getID();
            assertThatThrownBy(() -> await(admin(leader).promote(id)))
                    .hasMessageEndingWith("which is in sync with leader");
            assertThatThrownBy(() -> await(admin(leader).moveLeader(id)))
                    .hasMessage("etcdserver: bad leader transferee");
            cluster.add(TestConfigs.member("new", place.data(), place.client(), place.peer()));
            cluster.configure(1, c -> c.withExistingCluster(cluster.initial(0, 1), "test"));
            cluster.start(1);
            assertThatThrownBy(
                            () -> await(cluster.clientOf(1).kv().put(new byte[] {1}, new byte[0])))
                    .hasMessage("etcdserver: rpc not supported for learner");
        }
    }
}
