package io.jarnetes.etcd.ctl.etcdctl.concurrency;

import com.google.protobuf.Message;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.access.client.Client;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.client.LeaseKeeper;
import io.jarnetes.etcd.access.client.Method;
import io.jarnetes.etcd.access.client.Methods;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.ctl.command.Command;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.ctl.etcdctl.session.Display;
import io.jarnetes.etcd.ctl.etcdctl.session.Numbers;
import io.jarnetes.etcd.ctl.etcdctl.session.Reply;
import io.jarnetes.etcd.ctl.etcdctl.session.Session;
import io.jarnetes.etcd.ctl.etcdctl.session.Tool;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrantRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveResponse;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseLeasesRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseLeasesResponse;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseRevokeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseRevokeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseTimeToLiveRequest;
import java.time.Duration;
import java.util.List;

/** {@code etcdctl lease ...}. */
public final class LeaseCommands {

    private LeaseCommands() {}

    public static Command group(Tool tool) {
        return new Command("lease <subcommand>", "Lease related commands")
                .groupDeclaredBy(command -> new Session(tool, command))
                .add(
                        new Command("grant <ttl>", "Creates leases")
                                .declaredBy(command -> grant(tool, command)))
                .add(
                        new Command("revoke <leaseID>", "Revokes leases")
                                .declaredBy(command -> revoke(tool, command)))
                .add(
                        new Command("timetolive <leaseID> [options]", "Get lease information")
                                .declaredBy(command -> timeToLive(tool, command)))
                .add(
                        new Command("list", "List all active leases")
                                .declaredBy(command -> list(tool, command)))
                .add(
                        new Command("keep-alive [options] <leaseID>", "Keeps leases alive (renew)")
                                .declaredBy(command -> keepAlive(tool, command)));
    }

    private static long only(List<String> args, String complaint) {
        if (args.size() != 1) {
            throw Session.badArguments(complaint);
        }
        return Numbers.lease("bad lease ID arg", args.getFirst());
    }

    private static void grant(Tool tool, Command command) {
        Session session = new Session(tool, command);
        command.does(args -> {
            if (args.size() != 1) {
                throw Session.badArguments("lease grant command needs TTL argument");
            }
            LeaseGrantRequest request;
            try {
                request =
                        LeaseGrantRequest.newBuilder()
                                .setTTL(Numbers.signed(args.getFirst(), 10))
                                .build();
            } catch (NumberFormatException e) {
                throw Session.badArguments("bad TTL (" + e.getMessage() + ")");
            }
            session.show(
                    new LeaseReplies.Granted(
                            ask(session, "failed to grant lease", Methods.grant(), request)));
        });
    }

    private static void revoke(Tool tool, Command command) {
        Session session = new Session(tool, command);
        command.does(args -> {
            long id = only(args, "lease revoke command needs 1 argument");
            LeaseRevokeResponse response =
                    ask(
                            session,
                            "failed to revoke lease",
                            Method.read("Lease/LeaseRevoke", LeaseRevokeResponse.parser()),
                            LeaseRevokeRequest.newBuilder().setID(id).build());
            session.show(
                    new Reply.Plain(
                            response, response.getHeader(), "lease %016x revoked".formatted(id)));
        });
    }

    private static <R> R ask(Session session, String problem, Method<R> method, Message request) {
        try (Client client = session.client()) {
            return client.call(method, request, session.deadline());
        } catch (ClientException e) {
            throw new ExitException(
                    ExitException.ERROR, problem + " (" + Bytes.of(e.text()) + ")", e);
        }
    }

    /** For two of the commands, which have no time-out and use another exit status. */
    private static <R> R askPatiently(Session session, Method<R> method, Message request) {
        try (Client client = session.client()) {
            return client.call(method, request, Deadline.NEVER);
        } catch (ClientException e) {
            throw new ExitException(ExitException.BAD_CONNECTION, Bytes.of(e.text()), e);
        }
    }

    private static void timeToLive(Tool tool, Command command) {
        Session session = new Session(tool, command);
        Flag<Boolean> keys = command.flags().bool("keys", false, "Get keys attached to this lease");
        command.does(args -> {
            if (args.size() != 1) {
                throw Session.badArguments("lease timetolive command needs lease ID as argument");
            }
            session.config();
            long id = only(args, "");
            session.show(
                    new LeaseReplies.Remaining(
                            askPatiently(
                                    session,
                                    Methods.timeToLive(),
                                    LeaseTimeToLiveRequest.newBuilder()
                                            .setID(id)
                                            .setKeys(keys.get())
                                            .build()),
                            keys.get()));
        });
    }

    private static void list(Tool tool, Command command) {
        Session session = new Session(tool, command);
        command.does(args ->
                session.show(
                        new LeaseReplies.Leases(
                                askPatiently(
                                        session,
                                        Method.read(
                                                "Lease/LeaseLeases", LeaseLeasesResponse.parser()),
                                        LeaseLeasesRequest.getDefaultInstance()))));
    }

    private static void keepAlive(Tool tool, Command command) {
        Session session = new Session(tool, command);
        Flag<Boolean> once =
                command.flags()
                        .bool(
                                "once",
                                false,
                                "Resets the keep-alive time to its original value and exits");
        command.does(args -> {
            long id = only(args, "lease keep-alive command needs lease ID as argument");
            // The time-out of the first response, when the lease's time isn't known yet; the same
            // as in upstream's client.
            Duration timeout = session.globals().dialTimeout.get().plusSeconds(1);
            try (Client client = session.client();
                    LeaseKeeper keeper = new LeaseKeeper(client, id, timeout)) {
                if (once.get()) {
                    session.show(new LeaseReplies.Alive(keeper.once(Deadline.NEVER)));
                    return;
                }
                for (LeaseKeepAliveResponse alive = keeper.next();
                        alive != null;
                        alive = keeper.next()) {
                    session.show(new LeaseReplies.Alive(alive));
                }
            } catch (ClientException e) {
                throw new ExitException(ExitException.BAD_CONNECTION, Bytes.of(e.text()), e);
            }
            if (session.display().format() == Display.Format.SIMPLE) {
                tool.out().println("lease %016x expired or revoked.".formatted(id));
            }
        });
    }
}
