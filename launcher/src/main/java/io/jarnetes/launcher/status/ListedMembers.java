package io.jarnetes.launcher.status;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.launcher.observe.MemberAnswers;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * The members as etcd lists them.
 *
 * @param entries empty if no member has answered
 */
record ListedMembers(List<JsonNode> entries) {

    /** A member that is cut off may have an old list. */
    static ListedMembers newest(List<MemberAnswers> members) {
        List<JsonNode> entries = List.of();
        long newest = -1;
        for (MemberAnswers member : members) {
            long applied = member.status().json().path("raftAppliedIndex").asLong(0);
            if (member.list().ok() && applied > newest) {
                newest = applied;
                entries = Trees.items(member.list().json(), "members");
            }
        }
        return new ListedMembers(entries);
    }

    /** An empty object if the member isn't listed. */
    JsonNode entry(MemberAnswers member) {
        for (JsonNode entry : entries) {
            if (Trees.text(entry, "name").equals(member.name())
                    || Trees.texts(entry, "peerURLs").contains(member.member().peerUrl())) {
                return entry;
            }
        }
        return Trees.object();
    }

    static long id(JsonNode entry) {
        return Long.parseUnsignedLong(Trees.text(entry, "ID"));
    }
}
