package io.jarnetes.tests.etcd.mixed.history;

import io.grpc.stub.StreamObserver;
import io.jarnetes.etcd.proto.etcdserverpb.WatchCreateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchResponse;
import io.jarnetes.tests.etcd.mixed.cluster.Endpoint;
import io.jarnetes.tests.etcd.mixed.history.History.Entry;
import java.util.ArrayList;
import java.util.List;

/**
 * All events that one member has sent to a watch of all keys. After the member's restart, the watch
 * resumes behind the last event, as a client's would.
 */
final class EventLog implements StreamObserver<WatchResponse> {
    private final Endpoint member;
    private final List<Entry> events = new ArrayList<>();
    private boolean watching;

    EventLog(Endpoint member) {
        this.member = member;
    }

    /** Opens the watch, unless it is open. It ends with the endpoint. */
    synchronized EventLog follow() {
        if (!watching) {
            watching = true;
            WatchCreateRequest.Builder all =
                    WatchCreateRequest.newBuilder()
                            .setKey(Request.ALL)
                            .setRangeEnd(Request.ALL)
                            .setStartRevision(revision() + 1);
            member.watch()
                    .watch(this)
                    .onNext(WatchRequest.newBuilder().setCreateRequest(all).build());
        }
        return this;
    }

    synchronized long revision() {
        return events.isEmpty() ? 0 : events.getLast().mod();
    }

    synchronized List<Entry> upTo(long revision) {
        return events.stream().filter(event -> event.mod() <= revision).toList();
    }

    @Override
    public synchronized void onNext(WatchResponse response) {
        response.getEventsList().forEach(event -> events.add(Entry.of(event.getKv())));
    }

    @Override
    public void onError(Throwable cause) {
        onCompleted();
    }

    @Override
    public synchronized void onCompleted() {
        watching = false;
    }
}
