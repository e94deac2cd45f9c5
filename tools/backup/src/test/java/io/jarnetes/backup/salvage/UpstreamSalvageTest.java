package io.jarnetes.backup.salvage;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.StatusRuntimeException;
import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.server.start.Hand;
import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.Server;
import io.jarnetes.etcd.server.start.ServerProgram;
import io.jarnetes.os.Folders;
import io.jarnetes.tests.support.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Salvage keeps its {@link SalvagePromises} on the files of upstream's etcd after kill -9.
 *
 * <p>The pages of these files can differ between runs of one seed.
 */
@Tag("etcd")
class UpstreamSalvageTest {
    private static final List<String> VERSIONS = List.of("3.4.23", "3.5.30", "3.6", "3.7");

    @TestFactory
    Stream<DynamicTest> whatIsCertainWasStoredAndWhatIsIntactIsFound(@TempDir Path dir) {
        return Seeds.range(1, 20)
                .mapToObj(seed ->
                        DynamicTest.dynamicTest(
                                "seed " + seed, () -> check(dir.resolve("etcd-" + seed), seed)));
    }

    private static void check(Path dir, long seed) throws IOException {
        RandomGenerator random = new SplittableRandom(seed);
        KnownHistory history = new KnownHistory(random);
        Place place = Place.cluster(dir, 1).getFirst();
        ServerProgram program =
                ServerProgram.theirs(VERSIONS.get(Math.floorMod(seed, VERSIONS.size())));
        // etcd commits after a number of writes here, so its pages depend less on timing.
        try (Server server =
                        Server.start(
                                program,
                                place,
                                "--backend-batch-interval=1h",
                                "--backend-batch-limit=7");
                Hand hand = server.hand()) {
            for (int i = 0; i < 200; i++) {
                send(history.next(), hand);
            }
            RangeRequest any = RangeRequest.newBuilder().setKey(Hand.utf8("any")).build();
            assertThat(hand.kv().range(any).getHeader().getRevision())
                    .isEqualTo(history.revision());
        }
        new SalvagePromises(history, place.data().resolve("member"), /* checksEstimates= */ false)
                .check(random);
        Folders.delete(dir);
    }

    private static void send(InternalRaftRequest request, Hand hand) {
        try {
            if (request.hasPut()) {
                hand.kv().put(request.getPut());
            } else if (request.hasTxn()) {
                hand.kv().txn(request.getTxn());
            } else if (request.hasDeleteRange()) {
                hand.kv().deleteRange(request.getDeleteRange());
            } else if (request.hasCompaction()) {
                hand.kv().compact(request.getCompaction());
            } else if (request.hasLeaseGrant()) {
                hand.lease().leaseGrant(request.getLeaseGrant());
            } else {
                hand.lease().leaseRevoke(request.getLeaseRevoke());
            }
        } catch (StatusRuntimeException e) {
            assertThat(e).hasMessageContaining("lease not found");
        }
    }
}
