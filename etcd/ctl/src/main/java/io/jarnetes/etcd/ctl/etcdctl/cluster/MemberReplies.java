package io.jarnetes.etcd.ctl.etcdctl.cluster;

import com.google.protobuf.Message;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.ctl.etcdctl.session.Display;
import io.jarnetes.etcd.ctl.etcdctl.session.Fields;
import io.jarnetes.etcd.ctl.etcdctl.session.Reply;
import io.jarnetes.etcd.ctl.text.Table;
import io.jarnetes.etcd.proto.etcdserverpb.Member;
import io.jarnetes.etcd.proto.etcdserverpb.MemberAddResponse;
import io.jarnetes.etcd.proto.etcdserverpb.MemberListResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Prints responses about members. */
final class MemberReplies {
    private MemberReplies() {}

    private static String joined(List<String> urls) {
        return Bytes.of(String.join(",", urls));
    }

    /** An added member. Upstream doesn't support the format {@code fields} here either. */
    record Added(MemberAddResponse response, boolean at35) implements Reply {
        @Override
        public void simple(Display display) {
            display.out()
                    .println(
                            "Member %16x added%sto cluster %16x"
                                    .formatted(
                                            response.getMember().getID(),
                                            !at35 && response.getMember().getIsLearner()
                                                    ? " as learner "
                                                    : " ",
                                            response.getHeader().getClusterId()));
        }

        @Override
        public Object json() {
            return response;
        }

        @Override
        public Message protobuf() {
            return response;
        }
    }

    /** All members. */
    record Members(MemberListResponse response, boolean hex, boolean at35) implements Reply {
        private static final List<String> TITLES =
                List.of("ID", "Status", "Name", "Peer Addrs", "Client Addrs", "Is Learner");

        private List<List<String>> rows() {
            return response.getMembersList().stream()
                    .map(member ->
                            List.of(
                                    Long.toHexString(member.getID()),
                                    member.getName().isEmpty() ? "unstarted" : "started",
                                    Bytes.of(member.getName()),
                                    joined(member.getPeerURLsList()),
                                    joined(member.getClientURLsList()),
                                    "" + member.getIsLearner()))
                    .toList();
        }

        @Override
        public void simple(Display display) {
            rows().forEach(row -> display.out().println(String.join(", ", row)));
        }

        @Override
        public Table table() {
            return new Table(TITLES, rows());
        }

        @Override
        public void fields(Fields fields) {
            fields.header(response.getHeader());
            for (Member member : response.getMembersList()) {
                fields.id("ID", member.getID());
                fields.quoted("Name", Bytes.of(member.getName()));
                member.getPeerURLsList().forEach(url -> fields.quoted("PeerURL", Bytes.of(url)));
                member.getClientURLsList()
                        .forEach(url -> fields.quoted("ClientURL", Bytes.of(url)));
                fields.field("IsLearner", member.getIsLearner());
                fields.out().println();
            }
        }

        @Override
        public Object json() {
            return hex ? hexadecimal() : response;
        }

        /** The JSON with {@code --hex}, in which ids are strings and some fields are missing. */
        private Object hexadecimal() {
            Map<String, @Nullable Object> header = new LinkedHashMap<>();
            header.put("cluster_id", Long.toHexString(response.getHeader().getClusterId()));
            header.put("member_id", Long.toHexString(response.getHeader().getMemberId()));
            header.put("raft_term", response.getHeader().getRaftTerm());
            Map<String, @Nullable Object> all = new LinkedHashMap<>();
            all.put("header", header);
            if (response.getMembersCount() > 0) {
                all.put("members", response.getMembersList().stream().map(this::member).toList());
            }
            return all;
        }

        private Map<String, @Nullable Object> member(Member member) {
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            fields.put("ID", Long.toHexString(member.getID()));
            fields.put("name", Bytes.of(member.getName()));
            fields.put("peerURLs", urls(member.getPeerURLsList()));
            fields.put(at35 ? "clientURLS" : "clientURLs", urls(member.getClientURLsList()));
            return fields;
        }

        private static @Nullable Object urls(List<String> urls) {
            return urls.isEmpty() ? null : urls.stream().map(Bytes::of).toList();
        }

        @Override
        public Message protobuf() {
            return response;
        }
    }
}
