package io.jarnetes.etcd.extras.v2ctl;

import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.ctl.etcdutl.PeerUrls;
import io.jarnetes.etcd.ctl.text.Json;
import io.jarnetes.net.client.WholeResponse;
import io.jarnetes.text.GoQuote;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** {@code member list}, {@code add}, {@code remove} and {@code update}. */
final class MemberCommand extends GroupCommand {
    private static final String PATH = "/v2/members";
    private static final int NO_CONTENT = 204;
    private static final int GONE = 410;

    private static final Map<String, String> SUMMARIES = new LinkedHashMap<>();

    static {
        SUMMARIES.put("list", "enumerate existing cluster members");
        SUMMARIES.put("add", "add a new member to the etcd cluster");
        SUMMARIES.put("remove", "remove an existing member from the etcd cluster");
        SUMMARIES.put("update", "update an existing member in the etcd cluster");
    }

    /** A member. It has no name until it has been started. */
    record Member(String id, String name, List<String> peerUrls, List<String> clientUrls) {
        private static Member of(Map<?, ?> fields) {
            return new Member(
                    text(fields, "id"),
                    text(fields, "name"),
                    texts(fields.get("peerURLs"), ""),
                    texts(fields.get("clientURLs"), ""));
        }
    }

    MemberCommand() {
        super("member", SUMMARIES);
    }

    /** All members, in the order of their ids. */
    static List<Member> members(ApiClient client) {
        return accepted(client.get(PATH), OK).get("members") instanceof List<?> all
                ? all.stream().map(item -> Member.of((Map<?, ?>) item)).toList()
                : List.of();
    }

    @Override
    void run(V2Commands tool, String what, List<String> words) {
        switch (what) {
            case "list" -> list(tool, words);
            case "add" -> add(tool, words);
            case "remove" -> remove(tool, words);
            default -> update(tool, words);
        }
    }

    private static void list(V2Commands tool, List<String> words) {
        requireNone(words);
        ApiClient client = tool.api();
        List<Member> members = members(client);
        String leader;
        try {
            leader = text(accepted(client.get(PATH + "/leader"), OK), "id");
        } catch (ExitException e) {
            throw new ExitException(
                    ExitException.ERROR, "Failed to get leader:  " + e.getMessage(), e);
        }
        for (Member member : members) {
            String peers = "peerURLs=" + String.join(",", member.peerUrls());
            tool.out()
                    .println(
                            member.name().isEmpty()
                                    ? member.id() + "[unstarted]: " + peers
                                    : "%s: name=%s %s clientURLs=%s isLeader=%b"
                                            .formatted(
                                                    member.id(),
                                                    member.name(),
                                                    peers,
                                                    String.join(",", member.clientUrls()),
                                                    member.id().equals(leader)));
        }
    }

    private static String body(List<String> urls) {
        return Json.of(Map.of("peerURLs", PeerUrls.parse(urls)));
    }

    private static void add(V2Commands tool, List<String> words) {
        if (words.size() != 2) {
            throw new ExitException("Provide a name and a single member peerURL");
        }
        String name = words.getFirst();
        String body = body(words.subList(1, 2));
        ApiClient client = tool.api();
        String id = text(accepted(client.send("POST", PATH, body), CREATED), "id");
        tool.out().println("Added member named " + name + " with ID " + id + " to cluster");
        String cluster =
                members(client).stream()
                        .flatMap(member -> {
                            String called = member.id().equals(id) ? name : member.name();
                            return member.peerUrls().stream().map(url -> called + "=" + url);
                        })
                        .collect(Collectors.joining(","));
        tool.out().println();
        tool.out().println("ETCD_NAME=" + GoQuote.ofBytes(name));
        tool.out().println("ETCD_INITIAL_CLUSTER=" + GoQuote.ofBytes(cluster));
        tool.out().println("ETCD_INITIAL_CLUSTER_STATE=\"existing\"");
    }

    private static void remove(V2Commands tool, List<String> words) {
        String id = only(words, "Provide a single member ID");
        ApiClient client = tool.api();
        List<Member> members = members(client);
        for (Member member : members) {
            if (member.name().equals(id)) {
                tool.err()
                        .println(
                                """
                                Found a member named %s; if this is correct, please use its ID, eg:
                                \tetcdctl member remove %s
                                For more details, read the documentation at \
                                https://github.com/etcd-io/etcd/blob/main/Documentation/\
                                runtime-configuration.md#remove-a-member
                                """
                                        .formatted(id, member.id()));
            }
        }
        if (members.stream().noneMatch(member -> member.id().equals(id))) {
            throw new ExitException(
                    "Couldn't find a member in the cluster with an ID of " + id + ".");
        }
        WholeResponse response = client.send("DELETE", PATH + "/" + id, "");
        if (response.status() != NO_CONTENT && response.status() != GONE) {
            throw new ExitException(
                    "Received an error trying to remove member "
                            + id
                            + ": unexpected status code "
                            + response.status());
        }
        tool.out().println("Removed member " + id + " from cluster");
    }

    private static void update(V2Commands tool, List<String> words) {
        if (words.size() != 2) {
            throw new ExitException(
                    "Provide an ID and a list of comma separated peerURL (0xabcd"
                            + " http://example.com,http://example1.com)");
        }
        String id = words.getFirst();
        String body = body(List.of(words.get(1).split(",", -1)));
        accepted(tool.api().send("PUT", PATH + "/" + id, body), NO_CONTENT);
        tool.out().println("Updated member with ID " + id + " in cluster");
    }
}
