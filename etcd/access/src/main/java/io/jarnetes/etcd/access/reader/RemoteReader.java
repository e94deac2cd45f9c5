package io.jarnetes.etcd.access.reader;

import com.google.protobuf.MessageLite;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.access.client.KeyRange;
import io.jarnetes.etcd.access.client.Method;
import io.jarnetes.etcd.access.client.Methods;
import io.jarnetes.etcd.access.client.ValuePages;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseTimeToLiveRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseTimeToLiveResponse;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.StatusRequest;
import io.jarnetes.etcd.proto.etcdserverpb.StatusResponse;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The requests that read a running cluster, whichever member gets them. */
abstract class RemoteReader implements StoreReader {
    private static final int PAGE_KEYS = 20_000;
    private static final int PAGE_VALUES = ValuePages.size(200);

    abstract <R> R call(Method<R> method, MessageLite request);

    abstract RangeResponse range(RangeRequest.Builder request);

    @Override
    public @Nullable Pair get(String key, long revision) {
        RangeResponse found = range(PolledMember.range(key, revision));
        return found.getKvsCount() == 0 ? null : PolledMember.pair(found.getKvs(0), true);
    }

    @Override
    public long keys(String prefix, long revision, Consumer<Pair> taker) {
        KeyRange keys = KeyRange.prefix(prefix);
        RangeRequest.Builder request =
                PolledMember.range(keys.key(), revision)
                        .setRangeEnd(keys.endBytes())
                        .setKeysOnly(true)
                        .setLimit(PAGE_KEYS);
        return pages(
                request,
                pair -> {
                    taker.accept(pair);
                    return true;
                });
    }

    @Override
    public void values(String prefix, String from, long revision, Predicate<Pair> taker) {
        pages(valuesFrom(prefix, from, revision).setLimit(PAGE_VALUES), taker);
    }

    static RangeRequest.Builder valuesFrom(String prefix, String from, long revision) {
        KeyRange keys = KeyRange.prefix(prefix);
        return PolledMember.range(from.compareTo(keys.key()) > 0 ? from : keys.key(), revision)
                .setRangeEnd(keys.endBytes());
    }

    private long pages(RangeRequest.Builder request, Predicate<Pair> taker) {
        while (true) {
            RangeResponse page = range(request);
            boolean wanted =
                    page.getKvsList().stream()
                            .allMatch(kv ->
                                    taker.test(PolledMember.pair(kv, !request.getKeysOnly())));
            if (request.getRevision() == 0) {
                request.setRevision(page.getHeader().getRevision());
            }
            if (!wanted || !page.getMore()) {
                return request.getRevision();
            }
            request.setKey(page.getKvsList().getLast().getKey().concat(Bytes.raw("\0")));
        }
    }

    @Override
    public Size size() {
        StatusResponse status = call(Methods.status(), StatusRequest.getDefaultInstance());
        return new Size(status.getDbSize(), status.getDbSizeInUse());
    }

    @Override
    public List<String> alarms() {
        // Unlike the list of alarms, the status needs no quorum.
        return call(Methods.status(), StatusRequest.getDefaultInstance()).getErrorsList().stream()
                .filter(error -> error.contains("alarm:"))
                .map(error -> error.replaceFirst("(?s).*alarm:(\\w*).*", "$1"))
                .distinct()
                .toList();
    }

    @Override
    public LeaseTime lease(long id) {
        LeaseTimeToLiveResponse lease =
                call(Methods.timeToLive(), LeaseTimeToLiveRequest.newBuilder().setID(id).build());
        return new LeaseTime(lease.getTTL(), lease.getGrantedTTL());
    }
}
