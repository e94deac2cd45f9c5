package io.jarnetes.etcd.ctl.etcdctl.cluster;

import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.ctl.etcdctl.session.Display;
import io.jarnetes.etcd.ctl.etcdctl.session.Fields;
import io.jarnetes.etcd.ctl.etcdctl.session.Reply;
import io.jarnetes.etcd.ctl.text.Table;
import io.jarnetes.etcd.proto.etcdserverpb.HashKVResponse;
import io.jarnetes.etcd.proto.etcdserverpb.StatusResponse;
import io.jarnetes.text.GoDuration;
import io.jarnetes.text.Humanize;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Prints the responses of all endpoints. */
final class EndpointReplies {
    private EndpointReplies() {}

    /** The response of one endpoint. */
    record Of<R>(String endpoint, R response) {}

    /**
     * Whether one endpoint is healthy.
     *
     * @param took the duration, as Go prints it
     * @param error empty if it is healthy
     */
    record Health(String endpoint, String took, String error) {
        static Health after(Duration took, String endpoint, String error) {
            // Convert the text to UTF-8 bytes, because durations below a millisecond contain a µ.
            return new Health(endpoint, Bytes.of(GoDuration.format(took)), error);
        }
    }

    private static @Nullable Object list(List<Map<String, @Nullable Object>> all) {
        return all.isEmpty() ? null : all;
    }

    private static <R> @Nullable Object list(String name, List<Of<R>> all) {
        return list(
                all.stream()
                        .map(one -> {
                            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
                            fields.put("Endpoint", one.endpoint());
                            fields.put(name, one.response());
                            return fields;
                        })
                        .toList());
    }

    /** Prints the status of members. */
    record Statuses(List<Of<StatusResponse>> all, boolean at35) implements Reply {
        private static final List<String> TITLES =
                List.of(
                        "endpoint",
                        "ID",
                        "version",
                        "storage version",
                        "db size",
                        "in use",
                        "percentage not in use",
                        "quota",
                        "is leader",
                        "is learner",
                        "raft term",
                        "raft index",
                        "raft applied index",
                        "errors",
                        "downgrade target version",
                        "downgrade enabled");

        /** The numbers of the fields that 3.5 doesn't have. */
        private static final List<Integer> SINCE_36 = List.of(3, 5, 6, 7, 14, 15);

        private List<String> known(List<String> columns) {
            List<String> known = new ArrayList<>();
            for (int i = 0; i < columns.size(); i++) {
                if (!at35 || !SINCE_36.contains(i)) {
                    known.add(columns.get(i));
                }
            }
            return known;
        }

        private List<List<String>> rows() {
            return all.stream().map(one -> known(row(one.endpoint(), one.response()))).toList();
        }

        private static List<String> row(String endpoint, StatusResponse status) {
            long size = status.getDbSize();
            long used = size == 0 ? 100 : status.getDbSizeInUse() * 100 / size;
            return List.of(
                    endpoint,
                    Long.toHexString(status.getHeader().getMemberId()),
                    Bytes.of(status.getVersion()),
                    Bytes.of(status.getStorageVersion()),
                    Humanize.bytes(size),
                    Humanize.bytes(status.getDbSizeInUse()),
                    100 - used + "%",
                    Humanize.bytes(status.getDbSizeQuota()),
                    "" + (status.getLeader() == status.getHeader().getMemberId()),
                    "" + status.getIsLearner(),
                    Long.toUnsignedString(status.getRaftTerm()),
                    Long.toUnsignedString(status.getRaftIndex()),
                    Long.toUnsignedString(status.getRaftAppliedIndex()),
                    Bytes.of(String.join(", ", status.getErrorsList())),
                    Bytes.of(status.getDowngradeInfo().getTargetVersion()),
                    "" + status.getDowngradeInfo().getEnabled());
        }

        @Override
        public void simple(Display display) {
            rows().forEach(row -> display.out().println(String.join(", ", row)));
        }

        @Override
        public Table table() {
            return new Table(known(TITLES), rows());
        }

        @Override
        public void fields(Fields fields) {
            for (Of<StatusResponse> one : all) {
                StatusResponse status = one.response();
                fields.header(status.getHeader());
                fields.quoted("Version", Bytes.of(status.getVersion()));
                if (!at35) {
                    fields.quoted("StorageVersion", Bytes.of(status.getStorageVersion()));
                }
                fields.field("DBSize", status.getDbSize());
                if (!at35) {
                    fields.field("DBSizeInUse", status.getDbSizeInUse());
                    fields.field("DBSizeQuota", status.getDbSizeQuota());
                }
                fields.field("Leader", Long.toUnsignedString(status.getLeader()));
                fields.field("IsLearner", status.getIsLearner());
                fields.field("RaftIndex", Long.toUnsignedString(status.getRaftIndex()));
                fields.field("RaftTerm", Long.toUnsignedString(status.getRaftTerm()));
                fields.field(
                        "RaftAppliedIndex", Long.toUnsignedString(status.getRaftAppliedIndex()));
                fields.field(
                        "Errors", "[" + Bytes.of(String.join(" ", status.getErrorsList())) + "]");
                fields.quoted("Endpoint", one.endpoint());
                if (!at35) {
                    fields.quoted(
                            "DowngradeTargetVersion",
                            Bytes.of(status.getDowngradeInfo().getTargetVersion()));
                    fields.field("DowngradeEnabled", status.getDowngradeInfo().getEnabled());
                }
                fields.out().println();
            }
        }

        @Override
        public @Nullable Object json() {
            return list("Status", all);
        }
    }

    /** Prints the hashes of the members' keys. */
    record Hashes(List<Of<HashKVResponse>> all, boolean at35) implements Reply {
        private static final List<String> TITLES = List.of("endpoint", "hash", "hash_revision");

        private List<List<String>> rows() {
            return all.stream()
                    .map(one ->
                            List.of(
                                            one.endpoint(),
                                            Integer.toUnsignedString(one.response().getHash()),
                                            "" + one.response().getHashRevision())
                                    .subList(0, at35 ? 2 : 3))
                    .toList();
        }

        @Override
        public void simple(Display display) {
            rows().forEach(row -> display.out().println(String.join(", ", row)));
        }

        @Override
        public Table table() {
            return new Table(TITLES.subList(0, at35 ? 2 : 3), rows());
        }

        @Override
        public void fields(Fields fields) {
            for (Of<HashKVResponse> one : all) {
                fields.header(one.response().getHeader());
                fields.quoted("Endpoint", one.endpoint());
                fields.field("Hash", Integer.toUnsignedString(one.response().getHash()));
                if (!at35) {
                    fields.field("HashRevision", one.response().getHashRevision());
                }
                fields.out().println();
            }
        }

        @Override
        public @Nullable Object json() {
            return list("HashKV", all);
        }
    }

    /** Prints whether endpoints are healthy. */
    record Healths(List<Health> all) implements Reply {
        private static final List<String> TITLES = List.of("endpoint", "health", "took", "error");

        @Override
        public void simple(Display display) {
            for (Health one : all) {
                if (one.error().isEmpty()) {
                    display.out()
                            .println(
                                    one.endpoint()
                                            + " is healthy: successfully committed proposal: took"
                                            + " = "
                                            + one.took());
                } else {
                    display.tool()
                            .err()
                            .println(
                                    one.endpoint()
                                            + " is unhealthy: failed to commit proposal: "
                                            + one.error());
                }
            }
        }

        @Override
        public Table table() {
            return new Table(
                    TITLES,
                    all.stream()
                            .map(one ->
                                    List.of(
                                            one.endpoint(),
                                            "" + one.error().isEmpty(),
                                            one.took(),
                                            one.error()))
                            .toList());
        }

        @Override
        public void fields(Fields fields) {
            for (Health one : all) {
                fields.quoted("Endpoint", one.endpoint());
                fields.field("Health", one.error().isEmpty());
                fields.field("Took", one.took());
                fields.field("Error", one.error());
                fields.out().println();
            }
        }

        @Override
        public @Nullable Object json() {
            return list(
                    all.stream()
                            .map(one -> {
                                Map<String, @Nullable Object> fields = new LinkedHashMap<>();
                                fields.put("endpoint", one.endpoint());
                                fields.put("health", one.error().isEmpty());
                                fields.put("took", one.took());
                                if (!one.error().isEmpty()) {
                                    fields.put("error", one.error());
                                }
                                return fields;
                            })
                            .toList());
        }
    }
}
