package io.jarnetes.etcd.storage.membership;

import io.jarnetes.etcd.raft.message.ConfChange;
import io.jarnetes.etcd.raft.message.ConfChangeType;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.text.JsonQuote;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Members as JSON: in the backend, in conf changes, and between peers. */
public final class MemberJson {
    private static final JsonMapper MAPPER = JsonMapper.shared();

    private MemberJson() {}

    /** {@code {"id":1,"peerURLs":[…],"isLearner":true,"name":"…","clientURLs":[…]}}. */
    public static byte[] encode(Member member) {
        return bytes(fields(member).append('}'));
    }

    /** The context of a conf change that adds or promotes a member: the member and isPromote. */
    public static byte[] encodeContext(Member member, boolean promote) {
        return bytes(fields(member).append(",\"isPromote\":").append(promote).append('}'));
    }

    /** The first entries of a new cluster's log: one conf change for each member. */
    public static List<Entry> firstEntries(List<Member> members, long term) {
        List<Entry> entries = new ArrayList<>();
        for (Member member : members) {
            byte[] change =
                    new ConfChange(0, ConfChangeType.ADD_NODE, member.id(), encode(member))
                            .marshal();
            entries.add(new Entry(EntryType.CONF_CHANGE, term, entries.size() + 1, change));
        }
        return entries;
    }

    private static byte[] bytes(StringBuilder text) {
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static StringBuilder fields(Member member) {
        StringBuilder out = new StringBuilder();
        out.append("{\"id\":").append(Long.toUnsignedString(member.id())).append(',');
        raftAttributes(out, member);
        if (!member.name().isEmpty()) {
            JsonQuote.append(out.append(",\"name\":"), member.name());
        }
        if (!member.clientUrls().isEmpty()) {
            JsonQuote.appendList(out.append(",\"clientURLs\":"), member.clientUrls());
        }
        return out;
    }

    static void raftAttributes(StringBuilder out, Member member) {
        JsonQuote.appendList(out.append("\"peerURLs\":"), member.peerUrls());
        if (member.learner()) {
            out.append(",\"isLearner\":true");
        }
    }

    /** Only the attributes, in the form that 3.5 uses in its v2 store and its requests. */
    static String attributes(Member member) {
        StringBuilder out = new StringBuilder("{");
        if (!member.name().isEmpty()) {
            JsonQuote.append(out.append("\"name\":"), member.name());
        }
        if (!member.clientUrls().isEmpty()) {
            out.append(member.name().isEmpty() ? "" : ",").append("\"clientURLs\":");
            JsonQuote.appendList(out, member.clientUrls());
        }
        return out.append('}').toString();
    }

    /**
     * Reads a member.
     *
     * @throws IllegalArgumentException when it is not a member's JSON
     */
    public static Member decode(byte[] json) {
        JsonNode tree = tree(json);
        if (!tree.path("id").isIntegralNumber()) {
            throw new IllegalArgumentException("a member's id should be a whole number");
        }
        return merge(new Member(tree.path("id").bigIntegerValue().longValue()), tree);
    }

    /** The member, updated with the fields that are in {@code tree}. */
    static Member merge(Member member, JsonNode tree) {
        return new Member(
                member.id(),
                tree.has("name") ? tree.path("name").asString("") : member.name(),
                tree.has("peerURLs") ? strings(tree.path("peerURLs")) : member.peerUrls(),
                tree.has("clientURLs") ? strings(tree.path("clientURLs")) : member.clientUrls(),
                tree.has("isLearner") ? tree.path("isLearner").asBoolean(false) : member.learner());
    }

    /** Whether a conf change's context says that it promotes a learner. */
    public static boolean isPromote(byte[] json) {
        return tree(json).path("isPromote").asBoolean(false);
    }

    static JsonNode tree(byte[] json) {
        try {
            JsonNode tree = MAPPER.readTree(json);
            if (!tree.isObject()) {
                throw new IllegalArgumentException(
                        "a member should be a JSON object, but is " + tree.getNodeType());
            }
            return tree;
        } catch (JacksonException e) {
            throw new IllegalArgumentException("a member should be JSON: " + e.getMessage(), e);
        }
    }

    private static List<String> strings(JsonNode array) {
        List<String> texts = new ArrayList<>();
        for (JsonNode text : array) {
            texts.add(text.asString(""));
        }
        return texts;
    }
}
