package io.jarnetes.etcd.ctl.etcdctl.cluster;

import com.google.protobuf.Message;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.access.client.Client;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.client.Methods;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.ctl.command.Command;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.ctl.etcdctl.session.Display;
import io.jarnetes.etcd.ctl.etcdctl.session.Fields;
import io.jarnetes.etcd.ctl.etcdctl.session.Numbers;
import io.jarnetes.etcd.ctl.etcdctl.session.Reply;
import io.jarnetes.etcd.ctl.etcdctl.session.Session;
import io.jarnetes.etcd.ctl.etcdctl.session.Tool;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmMember;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmRequest.AlarmAction;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmResponse;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmType;
import io.jarnetes.etcd.proto.etcdserverpb.CompactionRequest;
import io.jarnetes.etcd.proto.etcdserverpb.DefragmentRequest;
import io.jarnetes.etcd.proto.etcdserverpb.MoveLeaderRequest;
import io.jarnetes.etcd.proto.etcdserverpb.MoveLeaderResponse;
import io.jarnetes.etcd.proto.etcdserverpb.StatusRequest;
import io.jarnetes.etcd.proto.etcdserverpb.StatusResponse;
import io.jarnetes.text.GoDuration;
import java.time.Duration;
import java.util.List;

/** {@code etcdctl} {@code alarm}, {@code compaction}, {@code defrag} and {@code move-leader}. */
public final class MaintenanceCommands {

    private MaintenanceCommands() {}

    public static Command compaction(Tool tool) {
        return new Command("compaction [options] <revision>", "Compacts the event history in etcd")
                .declaredBy(command -> compact(tool, command));
    }

    private static void compact(Tool tool, Command command) {
        Session session = new Session(tool, command);
        Flag<Boolean> physical =
                command.flags()
                        .bool(
                                "physical",
                                false,
                                "'true' to wait for compaction to physically remove all old"
                                        + " revisions");
        command.does(args -> {
            if (args.size() != 1) {
                throw Session.badArguments("compaction command needs 1 argument");
            }
            long revision;
            try {
                revision = Numbers.signed(args.getFirst(), 10);
            } catch (NumberFormatException e) {
                throw new ExitException(ExitException.ERROR, "" + e.getMessage(), e);
            }
            session.ask(
                    Methods.compact(),
                    CompactionRequest.newBuilder()
                            .setRevision(revision)
                            .setPhysical(physical.get())
                            .build());
            tool.out().println("compacted revision " + revision);
        });
    }

    public static Command alarm(Tool tool) {
        return new Command("alarm <subcommand>", "Alarm related commands")
                .groupDeclaredBy(command -> new Session(tool, command))
                .add(
                        new Command("disarm", "Disarms all alarms")
                                .declaredBy(command -> disarm(tool, command)))
                .add(
                        new Command("list", "Lists all alarms")
                                .declaredBy(command -> alarms(tool, command)));
    }

    private static void alarms(Tool tool, Command command) {
        Session session = new Session(tool, command);
        command.does(args -> {
            none(args, "alarm list");
            session.show(
                    new Alarms(
                            session.ask(
                                    Methods.alarm(),
                                    AlarmRequest.newBuilder().setAction(AlarmAction.GET).build())));
        });
    }

    private static void none(List<String> args, String name) {
        if (!args.isEmpty()) {
            throw Session.badArguments(name + " command accepts no arguments");
        }
    }

    /** Lists the alarms, then clears each of them. */
    private static void disarm(Tool tool, Command command) {
        Session session = new Session(tool, command);
        command.does(args -> {
            none(args, "alarm disarm");
            try (Client client = session.client()) {
                Deadline deadline = session.deadline();
                AlarmResponse raised =
                        client.call(
                                Methods.alarm(),
                                AlarmRequest.newBuilder().setAction(AlarmAction.GET).build(),
                                deadline);
                AlarmResponse.Builder all = AlarmResponse.newBuilder();
                for (AlarmMember alarm : raised.getAlarmsList()) {
                    AlarmResponse response =
                            client.call(
                                    Methods.alarm(),
                                    AlarmRequest.newBuilder()
                                            .setAction(AlarmAction.DEACTIVATE)
                                            .setMemberID(alarm.getMemberID())
                                            .setAlarm(alarm.getAlarm())
                                            .build(),
                                    deadline);
                    all.addAllAlarms(response.getAlarmsList());
                }
                session.show(new Alarms(all.build()));
            } catch (ClientException e) {
                throw Session.failed(e);
            }
        });
    }

    /** Prints active or cleared alarms. */
    private record Alarms(AlarmResponse response) implements Reply {
        @Override
        public void simple(Display display) {
            for (AlarmMember alarm : response.getAlarmsList()) {
                String member =
                        alarm.getMemberID() == 0
                                ? ""
                                : "memberID:" + Long.toUnsignedString(alarm.getMemberID()) + " ";
                String type =
                        alarm.getAlarm() == AlarmType.NONE ? "" : "alarm:" + alarm.getAlarm() + " ";
                display.out().println(member + type);
            }
        }

        @Override
        public void fields(Fields fields) {
            fields.header(response.getHeader());
            for (AlarmMember alarm : response.getAlarmsList()) {
                fields.id("MemberID", alarm.getMemberID());
                fields.field("AlarmType", alarm.getAlarm());
                fields.out().println();
            }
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

    public static Command defrag(Tool tool) {
        return new Command(
                        "defrag",
                        "Defragments the storage of the etcd members with given endpoints")
                .declaredBy(command -> defragment(tool, command));
    }

    private static void defragment(Tool tool, Command command) {
        Session session = new Session(tool, command);
        Flag<Boolean> cluster = EndpointCommands.cluster(command);
        command.does(args -> {
            boolean failed = false;
            for (String endpoint : EndpointCommands.endpoints(session, cluster.get())) {
                long began = System.nanoTime();
                try (Client client =
                        session.client(session.config().withEndpoints(List.of(endpoint)))) {
                    client.call(
                            Methods.defragment(),
                            DefragmentRequest.getDefaultInstance(),
                            session.deadline());
                    tool.out()
                            .println(
                                    "Finished defragmenting etcd member[%s]%s"
                                            .formatted(endpoint, took(tool, began, "")));
                } catch (ClientException e) {
                    failed = true;
                    tool.err()
                            .println(
                                    "Failed to defragment etcd member[%s]%s (%s)"
                                            .formatted(
                                                    endpoint,
                                                    took(tool, began, "."),
                                                    Bytes.of(e.text())));
                }
                tool.out().flush();
            }
            if (failed) {
                throw new ExitException(ExitException.ERROR);
            }
        });
    }

    /** The end of a message, which has the duration since 3.6. */
    private static String took(Tool tool, long began, String end) {
        Duration time = Duration.ofNanos(System.nanoTime() - began);
        return tool.at35() ? "" : ". took " + Bytes.of(GoDuration.format(time)) + end;
    }

    public static Command moveLeader(Tool tool) {
        return new Command(
                        "move-leader <transferee-member-id>",
                        "Transfers leadership to another etcd cluster member.")
                .declaredBy(command -> moveLeader(tool, command));
    }

    private static void moveLeader(Tool tool, Command command) {
        Session session = new Session(tool, command);
        command.does(args -> {
            if (args.size() != 1) {
                throw Session.badArguments("move-leader command needs 1 argument");
            }
            long target;
            try {
                target = Numbers.unsigned(args.getFirst(), 16);
            } catch (NumberFormatException e) {
                throw Session.badArguments("" + e.getMessage());
            }
            Deadline deadline = session.deadline();
            for (String endpoint : session.config().endpoints()) {
                try (Client client =
                        session.client(session.config().withEndpoints(List.of(endpoint)))) {
                    StatusResponse status =
                            client.call(
                                    Methods.status(), StatusRequest.getDefaultInstance(), deadline);
                    if (status.getHeader().getMemberId() == status.getLeader()) {
                        MoveLeaderResponse response =
                                client.call(
                                        Methods.moveLeader(),
                                        MoveLeaderRequest.newBuilder().setTargetID(target).build(),
                                        deadline);
                        session.show(new Moved(response, status.getLeader(), target));
                        return;
                    }
                } catch (ClientException e) {
                    throw Session.failed(e);
                }
            }
            throw Session.badArguments(
                    "no leader endpoint given at ["
                            + String.join(" ", session.config().endpoints())
                            + "]");
        });
    }

    /** Prints that another member leads now. */
    private record Moved(MoveLeaderResponse response, long from, long to) implements Reply {
        @Override
        public void simple(Display display) {
            display.out()
                    .println(
                            "Leadership transferred from %s to %s"
                                    .formatted(Long.toHexString(from), Long.toHexString(to)));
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
}
