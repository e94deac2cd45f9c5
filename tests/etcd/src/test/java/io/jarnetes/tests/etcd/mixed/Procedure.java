package io.jarnetes.tests.etcd.mixed;

import com.google.protobuf.ByteString;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.tests.etcd.mixed.cluster.Cluster;
import io.jarnetes.tests.etcd.mixed.cluster.Endpoint;
import io.jarnetes.tests.etcd.mixed.cluster.Node;
import io.jarnetes.tests.support.Eventually;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.function.Executable;

/**
 * The steps of an operator's procedure. After each step every voter must take a write, and no
 * earlier write may be missing.
 */
final class Procedure {
    private final Cluster cluster;
    private final boolean interrupted;
    private final Map<String, Executable> steps = new LinkedHashMap<>();
    private int written;

    /**
     * @param interrupted whether the whole cluster is interrupted after each step
     */
    Procedure(Cluster cluster, boolean interrupted) {
        this.interrupted = interrupted;
        this.cluster = cluster;
    }

    void step(String name, Executable step) {
        steps.put(name, step);
    }

    void run() {
        steps.forEach((step, work) -> {
            try {
                work.execute();
                if (interrupted) {
                    cluster.interrupt();
                }
                cluster.nodes().forEach(this::write);
            } catch (Throwable e) {
                throw new AssertionError("at '%s'".formatted(step), e);
            }
        });
        Agreement.await(cluster);
    }

    private void write(Node node) {
        Endpoint member = cluster.endpoint(node);
        if (member.status().getIsLearner()) {
            return;
        }
        written++;
        PutRequest put =
                PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k" + written)).build();
        RangeRequest all =
                RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("k"))
                        .setRangeEnd(ByteString.copyFromUtf8("l"))
                        .build();
        Eventually.until(
                written + " keys at " + node,
                () -> {
                    member.kv().put(put);
                    return member.kv().range(all).getCount() == written;
                });
    }
}
