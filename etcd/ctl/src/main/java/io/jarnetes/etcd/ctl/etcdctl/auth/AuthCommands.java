package io.jarnetes.etcd.ctl.etcdctl.auth;

import com.google.protobuf.Message;
import io.jarnetes.etcd.access.client.Client;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.client.Method;
import io.jarnetes.etcd.access.client.Methods;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.ctl.command.Command;
import io.jarnetes.etcd.ctl.etcdctl.session.Display;
import io.jarnetes.etcd.ctl.etcdctl.session.Reply;
import io.jarnetes.etcd.ctl.etcdctl.session.Session;
import io.jarnetes.etcd.ctl.etcdctl.session.Tool;
import io.jarnetes.etcd.proto.etcdserverpb.AuthDisableRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthDisableResponse;
import io.jarnetes.etcd.proto.etcdserverpb.AuthEnableRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthEnableResponse;
import io.jarnetes.etcd.proto.etcdserverpb.AuthRoleAddRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthRoleAddResponse;
import io.jarnetes.etcd.proto.etcdserverpb.AuthStatusRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthStatusResponse;
import io.jarnetes.etcd.proto.etcdserverpb.AuthUserGrantRoleRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthUserGrantRoleResponse;
import java.util.List;

/** {@code etcdctl auth ...}. */
public final class AuthCommands {
    private static final String ROOT = "root";
    private static final String NO_ROOT_ROLE = "etcdserver: root user does not have root role";

    private AuthCommands() {}

    public static Command group(Tool tool) {
        return new Command("auth <enable or disable>", "Enable or disable authentication")
                .groupDeclaredBy(command -> new Session(tool, command))
                .add(
                        new Command("enable", "Enables authentication")
                                .declaredBy(command -> enable(tool, command)))
                .add(
                        new Command("disable", "Disables authentication")
                                .declaredBy(command -> disable(tool, command)))
                .add(
                        new Command("status", "Returns authentication status")
                                .declaredBy(command -> status(tool, command)));
    }

    private static void none(List<String> args, String name) {
        if (!args.isEmpty()) {
            throw Session.badArguments(name + " command does not accept any arguments");
        }
    }

    private static void enable(Tool tool, Command command) {
        Session session = new Session(tool, command);
        command.does(args -> {
            none(args, "auth enable");
            Deadline deadline = session.deadline();
            try (Client client = session.client()) {
                try {
                    enable(client, deadline);
                } catch (ClientException e) {
                    if (!e.text().equals(NO_ROOT_ROLE)) {
                        throw e;
                    }
                    // Create the missing user or role root, then try again.
                    makeRoot(client, deadline);
                    enable(client, deadline);
                }
            } catch (ClientException e) {
                throw Session.failed(e);
            }
            tool.out().println("Authentication Enabled");
        });
    }

    private static void enable(Client client, Deadline deadline) {
        client.call(
                Method.write("Auth/AuthEnable", AuthEnableResponse.parser()),
                AuthEnableRequest.getDefaultInstance(),
                deadline);
    }

    private static void makeRoot(Client client, Deadline deadline) {
        client.call(
                Method.write("Auth/RoleAdd", AuthRoleAddResponse.parser()),
                AuthRoleAddRequest.newBuilder().setName(ROOT).build(),
                deadline);
        client.call(
                Method.write("Auth/UserGrantRole", AuthUserGrantRoleResponse.parser()),
                AuthUserGrantRoleRequest.newBuilder().setUser(ROOT).setRole(ROOT).build(),
                deadline);
    }

    private static void disable(Tool tool, Command command) {
        Session session = new Session(tool, command);
        command.does(args -> {
            none(args, "auth disable");
            session.ask(
                    Method.write("Auth/AuthDisable", AuthDisableResponse.parser()),
                    AuthDisableRequest.getDefaultInstance());
            tool.out().println("Authentication Disabled");
        });
    }

    private static void status(Tool tool, Command command) {
        Session session = new Session(tool, command);
        command.does(args -> {
            none(args, "auth status");
            session.show(
                    new Status(
                            session.ask(
                                    Methods.authStatus(), AuthStatusRequest.getDefaultInstance())));
        });
    }

    /** Prints whether authentication is on. */
    private record Status(AuthStatusResponse response) implements Reply {
        @Override
        public void simple(Display display) {
            display.out().println("Authentication Status: " + response.getEnabled());
            display.out()
                    .println("AuthRevision: " + Long.toUnsignedString(response.getAuthRevision()));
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
