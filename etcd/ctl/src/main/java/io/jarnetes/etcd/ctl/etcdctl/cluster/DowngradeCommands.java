package io.jarnetes.etcd.ctl.etcdctl.cluster;

import com.google.protobuf.Message;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.access.client.Method;
import io.jarnetes.etcd.ctl.command.Command;
import io.jarnetes.etcd.ctl.etcdctl.session.Display;
import io.jarnetes.etcd.ctl.etcdctl.session.Reply;
import io.jarnetes.etcd.ctl.etcdctl.session.Session;
import io.jarnetes.etcd.ctl.etcdctl.session.Tool;
import io.jarnetes.etcd.proto.etcdserverpb.DowngradeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.DowngradeRequest.DowngradeAction;
import io.jarnetes.etcd.proto.etcdserverpb.DowngradeResponse;
import java.util.List;
import java.util.Locale;

/** {@code etcdctl downgrade ...}. */
public final class DowngradeCommands {
    private DowngradeCommands() {}

    public static Command group(Tool tool) {
        return new Command("downgrade <TARGET_VERSION>", "Downgrade related commands")
                .groupDeclaredBy(command -> new Session(tool, command))
                .add(
                        new Command(
                                        "validate <TARGET_VERSION>",
                                        "Validate downgrade capability before starting downgrade")
                                .declaredBy(command ->
                                        declare(tool, command, DowngradeAction.VALIDATE)))
                .add(
                        new Command(
                                        "enable <TARGET_VERSION>",
                                        "Start a downgrade action to cluster")
                                .declaredBy(
                                        command -> declare(tool, command, DowngradeAction.ENABLE)))
                .add(
                        new Command("cancel", "Cancel the ongoing downgrade action to cluster")
                                .declaredBy(
                                        command -> declare(tool, command, DowngradeAction.CANCEL)));
    }

    private static void declare(Tool tool, Command command, DowngradeAction action) {
        Session session = new Session(tool, command);
        command.does(args ->
                session.show(
                        new Done(
                                session.ask(
                                        Method.write(
                                                "Maintenance/Downgrade",
                                                DowngradeResponse.parser()),
                                        DowngradeRequest.newBuilder()
                                                .setAction(action)
                                                .setVersion(target(args, action))
                                                .build()),
                                action)));
    }

    private static String target(List<String> args, DowngradeAction action) {
        if (action == DowngradeAction.CANCEL) {
            return "";
        }
        if (args.isEmpty()) {
            throw Session.badArguments("TARGET_VERSION not provided");
        }
        if (args.size() > 1) {
            throw Session.badArguments("too many arguments");
        }
        if (args.getFirst().isEmpty()) {
            throw Session.badArguments("target version not provided");
        }
        return Bytes.text(args.getFirst());
    }

    /** Prints the cluster's consent. */
    private record Done(DowngradeResponse response, DowngradeAction action) implements Reply {
        @Override
        public void simple(Display display) {
            display.out()
                    .println(
                            "Downgrade %s success, cluster version %s"
                                    .formatted(
                                            action.name().toLowerCase(Locale.ROOT),
                                            Bytes.of(response.getVersion())));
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
