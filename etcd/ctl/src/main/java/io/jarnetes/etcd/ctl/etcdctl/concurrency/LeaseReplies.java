package io.jarnetes.etcd.ctl.etcdctl.concurrency;

import com.google.protobuf.Message;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.ctl.etcdctl.session.Display;
import io.jarnetes.etcd.ctl.etcdctl.session.Fields;
import io.jarnetes.etcd.ctl.etcdctl.session.Reply;
import io.jarnetes.etcd.ctl.text.Json;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrantResponse;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveResponse;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseLeasesResponse;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseTimeToLiveResponse;
import io.jarnetes.etcd.proto.etcdserverpb.ResponseHeader;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Prints responses about leases. Upstream's client has its own types for these. Therefore the JSON
 * has the header's fields next to the others, and the format {@code protobuf} contains only the
 * header.
 */
final class LeaseReplies {
    private LeaseReplies() {}

    /** The common part of these responses. */
    private interface OfLease extends Reply {
        ResponseHeader header();

        @Override
        default Message protobuf() {
            return header();
        }
    }

    /** A granted lease. */
    record Granted(LeaseGrantResponse response) implements OfLease {
        @Override
        public ResponseHeader header() {
            return response.getHeader();
        }

        @Override
        public void simple(Display display) {
            display.out()
                    .println(
                            "lease %016x granted with TTL(%ds)"
                                    .formatted(response.getID(), response.getTTL()));
        }

        @Override
        public void fields(Fields fields) {
            fields.header(header());
            fields.lease("ID", response.getID());
            fields.field("TTL", response.getTTL());
        }

        @Override
        public Object json() {
            Map<String, @Nullable Object> all = Json.fields(header());
            all.put("ID", response.getID());
            all.put("TTL", response.getTTL());
            all.put("Error", Bytes.of(response.getError()));
            return all;
        }
    }

    /** A renewed lease. */
    record Alive(LeaseKeepAliveResponse response) implements OfLease {
        @Override
        public ResponseHeader header() {
            return response.getHeader();
        }

        @Override
        public void simple(Display display) {
            display.out()
                    .println(
                            "lease %016x keepalived with TTL(%d)"
                                    .formatted(response.getID(), response.getTTL()));
        }

        @Override
        public void fields(Fields fields) {
            fields.header(header());
            fields.lease("ID", response.getID());
            fields.field("TTL", response.getTTL());
        }

        @Override
        public Object json() {
            Map<String, @Nullable Object> all = Json.fields(header());
            all.put("ID", response.getID());
            all.put("TTL", response.getTTL());
            return all;
        }
    }

    /** The remaining time of a lease. */
    record Remaining(LeaseTimeToLiveResponse response, boolean keys) implements OfLease {
        @Override
        public ResponseHeader header() {
            return response.getHeader();
        }

        @Override
        public void simple(Display display) {
            if (response.getGrantedTTL() == 0 && response.getTTL() == -1) {
                display.out().println("lease %016x already expired".formatted(response.getID()));
                return;
            }
            String attached =
                    response.getKeysList().stream()
                            .map(Bytes::of)
                            .collect(Collectors.joining(" ", ", attached keys([", "])"));
            display.out()
                    .println(
                            "lease %016x granted with TTL(%ds), remaining(%ds)"
                                            .formatted(
                                                    response.getID(),
                                                    response.getGrantedTTL(),
                                                    response.getTTL())
                                    + (keys ? attached : ""));
        }

        @Override
        public void fields(Fields fields) {
            fields.header(header());
            fields.lease("ID", response.getID());
            fields.field("TTL", response.getTTL());
            fields.field("GrantedTTL", response.getGrantedTTL());
            response.getKeysList().forEach(key -> fields.quoted("Key", Bytes.of(key)));
        }

        @Override
        public Object json() {
            Map<String, @Nullable Object> all = Json.fields(header());
            all.put("id", response.getID());
            all.put("ttl", response.getTTL());
            all.put("granted-ttl", response.getGrantedTTL());
            all.put("keys", response.getKeysCount() == 0 ? null : response.getKeysList());
            return all;
        }
    }

    /** All leases. */
    record Leases(LeaseLeasesResponse response) implements OfLease {
        @Override
        public ResponseHeader header() {
            return response.getHeader();
        }

        @Override
        public void simple(Display display) {
            display.out().println("found " + response.getLeasesCount() + " leases");
            response.getLeasesList()
                    .forEach(lease -> display.out().println("%016x".formatted(lease.getID())));
        }

        @Override
        public void fields(Fields fields) {
            fields.header(header());
            response.getLeasesList().forEach(lease -> fields.lease("ID", lease.getID()));
        }

        @Override
        public Object json() {
            Map<String, @Nullable Object> all = Json.fields(header());
            all.put(
                    "leases",
                    response.getLeasesList().stream()
                            .map(lease -> Map.of("id", lease.getID()))
                            .toList());
            return all;
        }
    }
}
