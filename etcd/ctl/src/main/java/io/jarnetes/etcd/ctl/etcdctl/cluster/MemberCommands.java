package io.jarnetes.etcd.ctl.etcdctl.cluster;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.access.client.Method;
import io.jarnetes.etcd.access.client.Methods;
import io.jarnetes.etcd.ctl.command.Command;
import io.jarnetes.etcd.ctl.etcdctl.keys.GetCommand;
import io.jarnetes.etcd.ctl.etcdctl.session.Display;
import io.jarnetes.etcd.ctl.etcdctl.session.Numbers;
import io.jarnetes.etcd.ctl.etcdctl.session.Reply;
import io.jarnetes.etcd.ctl.etcdctl.session.Session;
import io.jarnetes.etcd.ctl.etcdctl.session.Tool;
import io.jarnetes.etcd.ctl.etcdutl.PeerUrls;
import io.jarnetes.etcd.proto.etcdserverpb.Member;
import io.jarnetes.etcd.proto.etcdserverpb.MemberAddRequest;
import io.jarnetes.etcd.proto.etcdserverpb.MemberAddResponse;
import io.jarnetes.etcd.proto.etcdserverpb.MemberListRequest;
import io.jarnetes.etcd.proto.etcdserverpb.MemberPromoteRequest;
import io.jarnetes.etcd.proto.etcdserverpb.MemberPromoteResponse;
import io.jarnetes.etcd.proto.etcdserverpb.MemberRemoveRequest;
import io.jarnetes.etcd.proto.etcdserverpb.MemberRemoveResponse;
import io.jarnetes.etcd.proto.etcdserverpb.MemberUpdateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.MemberUpdateResponse;
import io.jarnetes.etcd.proto.etcdserverpb.ResponseHeader;
import io.jarnetes.text.GoQuote;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** {@code etcdctl member ...}. */
public final class MemberCommands {

    private MemberCommands() {}

    public static Command group(Tool tool) {
        return new Command("member <subcommand>", "Membership related commands")
                .groupDeclaredBy(command -> new Session(tool, command))
                .add(
                        new Command("add <memberName> [options]", "Adds a member into the cluster")
                                .declaredBy(command -> add(tool, command)))
                .add(
                        new Command("remove <memberID>", "Removes a member from the cluster")
                                .declaredBy(command -> remove(tool, command)))
                .add(
                        new Command(
                                        "update <memberID> [options]",
                                        "Updates a member in the cluster")
                                .declaredBy(command -> update(tool, command)))
                .add(
                        new Command("list", "Lists all members in the cluster")
                                .declaredBy(command -> list(tool, command)))
                .add(
                        new Command(
                                        "promote <memberID>",
                                        "Promotes a non-voting member in the cluster")
                                .declaredBy(command -> promote(tool, command)));
    }

    private static void add(Tool tool, Command command) {
        Session session = new Session(tool, command);
        Flag<String> urls =
                command.flags()
                        .string("peer-urls", "", "comma separated peer URLs for the new member.");
        Flag<Boolean> learner =
                command.flags()
                        .bool("learner", false, "indicates if the new member is raft learner");
        command.does(args -> {
            if (args.isEmpty()) {
                throw Session.badArguments("member name not provided");
            }
            if (args.size() > 1) {
                throw Session.badArguments(tooMany(args));
            }
            MemberAddResponse response =
                    session.ask(
                            Method.write("Cluster/MemberAdd", MemberAddResponse.parser()),
                            MemberAddRequest.newBuilder()
                                    .addAllPeerURLs(PeerUrls.parse(split(urls)))
                                    .setIsLearner(learner.get())
                                    .build());
            session.show(new MemberReplies.Added(response, tool.at35()));
            if (session.display().format() == Display.Format.SIMPLE) {
                settings(tool, args.getFirst(), urls.get(), response);
            }
        });
    }

    private static String tooMany(List<String> args) {
        StringBuilder text = new StringBuilder("too many arguments");
        args.stream()
                .filter(word -> word.toLowerCase(Locale.ROOT).startsWith("http"))
                .forEach(word -> text.append(", did you mean --peer-urls=").append(word));
        return text.toString();
    }

    private static List<String> split(Flag<String> urls) {
        if (urls.get().isEmpty()) {
            throw Session.badArguments("member peer urls not provided");
        }
        return List.of(Bytes.text(urls.get()).split(",", -1));
    }

    /** Prints the environment variables for starting the new member. */
    private static void settings(Tool tool, String name, String urls, MemberAddResponse response) {
        List<String> cluster = new ArrayList<>();
        for (Member member : response.getMembersList()) {
            boolean added = member.getID() == response.getMember().getID();
            for (String url : member.getPeerURLsList()) {
                cluster.add((added ? name : Bytes.of(member.getName())) + "=" + Bytes.of(url));
            }
        }
        tool.out().println();
        tool.out().println("ETCD_NAME=" + GoQuote.ofBytes(name));
        tool.out().println("ETCD_INITIAL_CLUSTER=" + GoQuote.ofBytes(String.join(",", cluster)));
        tool.out().println("ETCD_INITIAL_ADVERTISE_PEER_URLS=" + GoQuote.ofBytes(urls));
        tool.out().println("ETCD_INITIAL_CLUSTER_STATE=\"existing\"");
    }

    private static long only(List<String> args) {
        if (args.size() != 1) {
            throw Session.badArguments("member ID is not provided");
        }
        return Numbers.member(args.getFirst());
    }

    private static String sentence(long id, String done, ResponseHeader header) {
        return "Member %16x %s cluster %16x".formatted(id, done, header.getClusterId());
    }

    private static void remove(Tool tool, Command command) {
        Session session = new Session(tool, command);
        command.does(args -> {
            long id = only(args);
            MemberRemoveResponse response =
                    session.ask(
                            Method.write("Cluster/MemberRemove", MemberRemoveResponse.parser()),
                            MemberRemoveRequest.newBuilder().setID(id).build());
            ResponseHeader header = response.getHeader();
            session.show(new Reply.Plain(response, header, sentence(id, "removed from", header)));
        });
    }

    private static void update(Tool tool, Command command) {
        Session session = new Session(tool, command);
        Flag<String> urls =
                command.flags()
                        .string(
                                "peer-urls",
                                "",
                                "comma separated peer URLs for the updated member.");
        command.does(args -> {
            long id = only(args);
            MemberUpdateResponse response =
                    session.ask(
                            Method.write("Cluster/MemberUpdate", MemberUpdateResponse.parser()),
                            MemberUpdateRequest.newBuilder()
                                    .setID(id)
                                    .addAllPeerURLs(split(urls))
                                    .build());
            ResponseHeader header = response.getHeader();
            session.show(new Reply.Plain(response, header, sentence(id, "updated in", header)));
        });
    }

    private static void promote(Tool tool, Command command) {
        command.describe("Lets a learner vote, once it has caught up with the leader.");
        Session session = new Session(tool, command);
        command.does(args -> {
            long id = only(args);
            MemberPromoteResponse response =
                    session.ask(
                            Method.write("Cluster/MemberPromote", MemberPromoteResponse.parser()),
                            MemberPromoteRequest.newBuilder().setID(id).build());
            ResponseHeader header = response.getHeader();
            session.show(new Reply.Plain(response, header, sentence(id, "promoted in", header)));
        });
    }

    private static void list(Tool tool, Command command) {
        command.describe(
                """
                The simple format prints, separated by commas: ID, status, name, peer addresses,
                client addresses, and whether the member is a learner.
                """);
        Session session = new Session(tool, command);
        Flag<String> consistency =
                command.flags().string("consistency", "l", "Linearizable(l) or Serializable(s)");
        if (tool.at35()) {
            command.hide(consistency);
        }
        command.does(args ->
                session.show(
                        new MemberReplies.Members(
                                session.ask(
                                        Methods.memberList(),
                                        MemberListRequest.newBuilder()
                                                .setLinearizable(
                                                        !GetCommand.serializable(consistency.get()))
                                                .build()),
                                session.globals().hex.get(),
                                tool.at35())));
    }
}
