package io.jarnetes.etcd.server.v3rpc.watch;

import io.jarnetes.etcd.proto.etcdserverpb.ResponseHeader;
import io.jarnetes.etcd.proto.etcdserverpb.WatchResponse;
import io.jarnetes.etcd.proto.mvccpb.Event.EventType;
import io.jarnetes.etcd.server.apply.Messages;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.storage.mvcc.kv.Event;
import io.jarnetes.etcd.storage.mvcc.kv.KeyValue;
import org.jspecify.annotations.Nullable;

/**
 * Turns one response of the store into messages, one at a time, because previous values can make
 * them far larger than the response.
 */
final class EventMessages {
    /** A message ends after the revision with which it reaches this size. */
    private static final long ENOUGH_BYTES = 4 << 20;

    /** The largest message; only the events of one revision, without fragments, can exceed it. */
    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 6;

    private final EtcdMember member;
    private final io.jarnetes.etcd.storage.mvcc.watch.WatchResponse found;
    private final boolean prevKv;
    private final long fragmentBytes;
    private int at;

    /**
     * @param fragment whether messages should be split into parts that aren't much larger than the
     *     largest request
     */
    EventMessages(
            EtcdMember member,
            io.jarnetes.etcd.storage.mvcc.watch.WatchResponse found,
            boolean prevKv,
            boolean fragment) {
        this.member = member;
        this.found = found;
        this.prevKv = prevKv;
        this.fragmentBytes = fragment ? member.config().limits().maxMessageBytes() : Long.MAX_VALUE;
    }

    long watchId() {
        return found.watchId();
    }

    long bytes() {
        return found.bytes();
    }

    boolean hasNext() {
        return at < found.events().size();
    }

    /** Returns null if the next message is too large. */
    @Nullable WatchResponse next() {
        ResponseHeader header = member.header(found.revision());
        WatchResponse.Builder message =
                WatchResponse.newBuilder().setHeader(header).setWatchId(watchId());
        for (long size = header.getSerializedSize(); hasNext(); at++) {
            if (size >= ENOUGH_BYTES && revision(at) != revision(at - 1)) {
                return message.setHeader(member.header(revision(at - 1))).build();
            }
            var event = event(found.events().get(at));
            size += event.getSerializedSize();
            if (size >= fragmentBytes && message.getEventsCount() > 0) {
                return message.setFragment(true).build();
            }
            if (size > MAX_BYTES) {
                return null;
            }
            message.addEvents(event);
        }
        return message.build();
    }

    private long revision(int index) {
        return found.events().get(index).kv().modRevision();
    }

    private io.jarnetes.etcd.proto.mvccpb.Event event(Event event) {
        var message = io.jarnetes.etcd.proto.mvccpb.Event.newBuilder();
        boolean put = event.type() == Event.Type.PUT;
        message.setType(put ? EventType.PUT : EventType.DELETE);
        message.setKv(Messages.keyValue(event.kv()));
        if (prevKv && !event.kv().created()) {
            KeyValue previous = member.stores().mvcc().previous(event);
            if (previous != null) {
                message.setPrevKv(Messages.keyValue(previous));
            }
        }
        return message.build();
    }
}
