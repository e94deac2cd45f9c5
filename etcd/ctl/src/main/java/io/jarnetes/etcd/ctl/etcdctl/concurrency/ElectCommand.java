package io.jarnetes.etcd.ctl.etcdctl.concurrency;

import com.google.protobuf.ByteString;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.etcd.access.client.Client;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.client.KeyRange;
import io.jarnetes.etcd.access.client.Methods;
import io.jarnetes.etcd.access.client.Watch;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.ctl.command.Command;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.ctl.etcdctl.keys.KeyReplies;
import io.jarnetes.etcd.ctl.etcdctl.session.Session;
import io.jarnetes.etcd.ctl.etcdctl.session.Tool;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest.SortOrder;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest.SortTarget;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.ResponseHeader;
import io.jarnetes.etcd.proto.etcdserverpb.WatchCreateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchResponse;
import io.jarnetes.etcd.proto.mvccpb.Event;
import io.jarnetes.etcd.proto.mvccpb.KeyValue;

/** {@code etcdctl elect}: campaigns in an election, or prints the leader. */
public final class ElectCommand {
    private static final int TTL_SECONDS = 60;

    private ElectCommand() {}

    public static void declare(Tool tool, Command command) {
        Session session = new Session(tool, command);
        Flag<Boolean> listen = command.flags().bool("listen", false, "observation mode");
        command.flags().shorthand('l', listen);
        command.does(args -> {
            if (args.size() != 1 && args.size() != 2) {
                throw Session.badArguments(
                        "elect takes one election name argument and an optional proposal argument");
            }
            if (args.size() == 1 && !listen.get()) {
                throw Session.badArguments("no proposal argument but -l not set");
            }
            if (args.size() == 2 && listen.get()) {
                throw Session.badArguments("proposal given but -l is set");
            }
            try (Client client = session.client()) {
                if (listen.get()) {
                    observe(session, client, args.getFirst() + "/");
                } else {
                    campaign(session, client, args.getFirst(), args.get(1));
                }
            } catch (ClientException e) {
                throw Session.failed(e);
            }
        });
    }

    private static void campaign(Session session, Client client, String name, String proposal) {
        try (Turn turn = new Turn(client, name, TTL_SECONDS)) {
            Signals signals = new Signals(session.tool());
            boolean elected = turn.await(proposal) > 0;
            if (elected) {
                session.show(new KeyReplies.Got(turn.get(), false));
                signals.await();
            }
            if (!elected || turn.isLost()) {
                throw new ExitException("elect: session expired");
            }
            turn.leave();
        }
    }

    /** Prints each leader and each of its proclamations until a signal arrives. */
    private static void observe(Session session, Client client, String prefix) {
        Signals signals = new Signals(session.tool());
        try {
            while (!signals.came()) {
                RangeResponse leader = leader(client, prefix);
                if (leader.getKvsCount() == 0) {
                    leader = first(client, prefix, leader.getHeader().getRevision() + 1);
                }
                if (leader.getKvsCount() > 0) {
                    KeyValue pair = leader.getKvs(0);
                    show(session, leader.getHeader(), pair);
                    follow(session, client, pair.getKey(), leader.getHeader().getRevision() + 1);
                }
            }
        } catch (ClientException e) {
            if (!signals.came()) {
                throw new ExitException(ExitException.ERROR, "elect: observer lost", e);
            }
        }
    }

    private static void show(Session session, ResponseHeader header, KeyValue pair) {
        session.show(
                new KeyReplies.Got(
                        RangeResponse.newBuilder().setHeader(header).addKvs(pair).build(), false));
    }

    private static RangeResponse leader(Client client, String prefix) {
        KeyRange all = KeyRange.prefix(prefix);
        return client.call(
                Methods.range(),
                RangeRequest.newBuilder()
                        .setKey(all.keyBytes())
                        .setRangeEnd(all.endBytes())
                        .setSortTarget(SortTarget.CREATE)
                        .setSortOrder(SortOrder.ASCEND)
                        .setLimit(1)
                        .build(),
                Deadline.NEVER);
    }

    /** Waits for the first candidate. */
    private static RangeResponse first(Client client, String prefix, long revision) {
        KeyRange all = KeyRange.prefix(prefix);
        WatchCreateRequest request =
                WatchCreateRequest.newBuilder()
                        .setKey(all.keyBytes())
                        .setRangeEnd(all.endBytes())
                        .setStartRevision(revision)
                        .build();
        try (Watch watch = new Watch(client, request)) {
            while (true) {
                WatchResponse response = watch.next();
                for (Event event : response.getEventsList()) {
                    if (event.getType() == Event.EventType.PUT) {
                        return RangeResponse.newBuilder()
                                .setHeader(
                                        response.getHeader().toBuilder()
                                                .setRevision(event.getKv().getModRevision()))
                                .addKvs(event.getKv())
                                .build();
                    }
                }
                if (response.getCanceled()) {
                    return RangeResponse.getDefaultInstance();
                }
            }
        }
    }

    /** Prints a leader's proclamations until it resigns. */
    private static void follow(Session session, Client client, ByteString key, long revision) {
        WatchCreateRequest request =
                WatchCreateRequest.newBuilder().setKey(key).setStartRevision(revision).build();
        try (Watch watch = new Watch(client, request)) {
            while (true) {
                WatchResponse response = watch.next();
                for (Event event : response.getEventsList()) {
                    if (event.getType() == Event.EventType.DELETE) {
                        return;
                    }
                    show(session, response.getHeader(), event.getKv());
                }
                if (response.getCanceled()) {
                    return;
                }
            }
        }
    }
}
