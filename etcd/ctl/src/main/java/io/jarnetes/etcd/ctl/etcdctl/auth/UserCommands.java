package io.jarnetes.etcd.ctl.etcdctl.auth;

import com.google.protobuf.Message;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.access.client.Client;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.client.Method;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.ctl.command.Command;
import io.jarnetes.etcd.ctl.etcdctl.session.Display;
import io.jarnetes.etcd.ctl.etcdctl.session.Reply;
import io.jarnetes.etcd.ctl.etcdctl.session.Session;
import io.jarnetes.etcd.ctl.etcdctl.session.Terminal;
import io.jarnetes.etcd.ctl.etcdctl.session.Tool;
import io.jarnetes.etcd.proto.authpb.UserAddOptions;
import io.jarnetes.etcd.proto.etcdserverpb.AuthUserAddRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthUserAddResponse;
import io.jarnetes.etcd.proto.etcdserverpb.AuthUserChangePasswordRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthUserChangePasswordResponse;
import io.jarnetes.etcd.proto.etcdserverpb.AuthUserDeleteRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthUserDeleteResponse;
import io.jarnetes.etcd.proto.etcdserverpb.AuthUserGetRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthUserGetResponse;
import io.jarnetes.etcd.proto.etcdserverpb.AuthUserGrantRoleRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthUserGrantRoleResponse;
import io.jarnetes.etcd.proto.etcdserverpb.AuthUserListRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthUserListResponse;
import io.jarnetes.etcd.proto.etcdserverpb.AuthUserRevokeRoleRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthUserRevokeRoleResponse;
import java.util.List;

/** {@code etcdctl user ...}. */
public final class UserCommands {
    private UserCommands() {}

    public static Command group(Tool tool) {
        return new Command("user <subcommand>", "User related commands")
                .groupDeclaredBy(command -> new Session(tool, command))
                .add(
                        new Command("add <user name or user:password> [options]", "Adds a new user")
                                .declaredBy(command -> add(tool, command)))
                .add(
                        new Command("delete <user name>", "Deletes a user")
                                .declaredBy(command -> delete(tool, command)))
                .add(
                        new Command(
                                        "get <user name> [options]",
                                        "Gets detailed information of a user")
                                .declaredBy(command -> get(tool, command)))
                .add(
                        new Command("list", "Lists all users")
                                .declaredBy(command -> list(tool, command)))
                .add(
                        new Command("passwd <user name> [options]", "Changes password of user")
                                .declaredBy(command -> changePassword(tool, command)))
                .add(
                        new Command("grant-role <user name> <role name>", "Grants a role to a user")
                                .declaredBy(command -> grant(tool, command)))
                .add(
                        new Command(
                                        "revoke-role <user name> <role name>",
                                        "Revokes a role from a user")
                                .declaredBy(command -> revoke(tool, command)));
    }

    private static <R> R ask(
            Session session, String name, com.google.protobuf.Parser<R> parser, Message request) {
        return session.ask(Method.write("Auth/" + name, parser), request, Deadline.NEVER);
    }

    private static void count(List<String> args, int wanted, String complaint) {
        if (args.size() != wanted) {
            throw Session.badArguments(complaint);
        }
    }

    private static void add(Tool tool, Command command) {
        Session session = new Session(tool, command);
        Flag<Boolean> interactive =
                command.flags()
                        .bool(
                                "interactive",
                                true,
                                "Read password from stdin instead of interactive terminal");
        Flag<String> given =
                command.flags()
                        .string(
                                "new-user-password",
                                "",
                                "Supply password from the command line flag");
        Flag<Boolean> none =
                command.flags()
                        .bool(
                                "no-password",
                                false,
                                "Create a user without password (CN based auth only)");
        command.does(args -> {
            count(args, 1, "user add command requires user name as its argument");
            String user = args.getFirst();
            String password = given.get();
            int colon = user.indexOf(':');
            if (none.get()) {
                password = "";
            } else if (password.isEmpty() && colon >= 0) {
                password = user.substring(colon + 1);
                user = user.substring(0, colon);
                if (user.isEmpty()) {
                    throw Session.badArguments("empty user name is not allowed");
                }
            } else if (password.isEmpty()) {
                password = password(tool, user, interactive.get());
            }
            AuthUserAddResponse response =
                    ask(
                            session,
                            "UserAdd",
                            AuthUserAddResponse.parser(),
                            AuthUserAddRequest.newBuilder()
                                    .setName(Bytes.text(user))
                                    .setPassword(Bytes.text(password))
                                    .setOptions(
                                            UserAddOptions.newBuilder().setNoPassword(none.get()))
                                    .build());
            session.show(
                    new Reply.Plain(response, response.getHeader(), "User " + user + " created"));
        });
    }

    private static String password(Tool tool, String user, boolean interactive) {
        if (!interactive) {
            String line = Terminal.line(tool.in());
            return line == null ? "" : line.strip().split("\\s", 2)[0];
        }
        String first = Terminal.password(tool, "Password of " + user + ": ");
        if (first.isEmpty()) {
            throw Session.badArguments("empty password");
        }
        String second =
                Terminal.password(tool, "Type password of " + user + " again for confirmation: ");
        if (!first.equals(second)) {
            throw Session.badArguments("given passwords are different");
        }
        return first;
    }

    private static void changePassword(Tool tool, Command command) {
        Session session = new Session(tool, command);
        Flag<Boolean> interactive =
                command.flags()
                        .bool(
                                "interactive",
                                true,
                                "If true, read password from stdin instead of interactive"
                                        + " terminal");
        command.does(args -> {
            count(args, 1, "user passwd command requires user name as its argument");
            AuthUserChangePasswordResponse response =
                    ask(
                            session,
                            "UserChangePassword",
                            AuthUserChangePasswordResponse.parser(),
                            AuthUserChangePasswordRequest.newBuilder()
                                    .setName(Bytes.text(args.getFirst()))
                                    .setPassword(
                                            Bytes.text(
                                                    password(
                                                            tool,
                                                            args.getFirst(),
                                                            interactive.get())))
                                    .build());
            session.show(new Reply.Plain(response, response.getHeader(), "Password updated"));
        });
    }

    private static void delete(Tool tool, Command command) {
        Session session = new Session(tool, command);
        command.does(args -> {
            count(args, 1, "user delete command requires user name as its argument");
            AuthUserDeleteResponse response =
                    ask(
                            session,
                            "UserDelete",
                            AuthUserDeleteResponse.parser(),
                            AuthUserDeleteRequest.newBuilder()
                                    .setName(Bytes.text(args.getFirst()))
                                    .build());
            session.show(
                    new Reply.Plain(
                            response,
                            response.getHeader(),
                            "User " + args.getFirst() + " deleted"));
        });
    }

    private static void get(Tool tool, Command command) {
        Session session = new Session(tool, command);
        Flag<Boolean> detail =
                command.flags()
                        .bool("detail", false, "Show permissions of roles granted to the user");
        command.does(args -> {
            count(args, 1, "user get command requires user name as its argument");
            String name = args.getFirst();
            try (Client client = session.client()) {
                AuthUserGetResponse user =
                        client.call(
                                Method.read("Auth/UserGet", AuthUserGetResponse.parser()),
                                AuthUserGetRequest.newBuilder().setName(Bytes.text(name)).build(),
                                Deadline.NEVER);
                if (!detail.get()) {
                    session.show(new User(user, name));
                    return;
                }
                tool.out().println("User: " + name);
                for (String role : user.getRolesList()) {
                    tool.out().println();
                    session.show(RoleCommands.get(client, Bytes.of(role)));
                }
            } catch (ClientException e) {
                throw Session.failed(e);
            }
        });
    }

    /** Prints a user and its roles. */
    private record User(AuthUserGetResponse response, String name) implements Reply {
        @Override
        public void simple(Display display) {
            display.out().println("User: " + name);
            StringBuilder roles = new StringBuilder("Roles:");
            response.getRolesList().forEach(role -> roles.append(' ').append(Bytes.of(role)));
            display.out().println(roles);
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

    private static void list(Tool tool, Command command) {
        Session session = new Session(tool, command);
        command.does(args -> {
            count(args, 0, "user list command requires no arguments");
            session.show(
                    new Users(
                            session.ask(
                                    Method.read("Auth/UserList", AuthUserListResponse.parser()),
                                    AuthUserListRequest.getDefaultInstance(),
                                    Deadline.NEVER)));
        });
    }

    /** Prints the names of all users. */
    private record Users(AuthUserListResponse response) implements Reply {
        @Override
        public void simple(Display display) {
            response.getUsersList().forEach(user -> display.out().println(Bytes.of(user)));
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

    private static void grant(Tool tool, Command command) {
        Session session = new Session(tool, command);
        command.does(args -> {
            count(args, 2, "user grant command requires user name and role name as its argument");
            AuthUserGrantRoleResponse response =
                    ask(
                            session,
                            "UserGrantRole",
                            AuthUserGrantRoleResponse.parser(),
                            AuthUserGrantRoleRequest.newBuilder()
                                    .setUser(Bytes.text(args.getFirst()))
                                    .setRole(Bytes.text(args.get(1)))
                                    .build());
            session.show(
                    new Reply.Plain(
                            response,
                            response.getHeader(),
                            "Role %s is granted to user %s"
                                    .formatted(args.get(1), args.getFirst())));
        });
    }

    private static void revoke(Tool tool, Command command) {
        Session session = new Session(tool, command);
        command.does(args -> {
            count(args, 2, "user revoke-role requires user name and role name as its argument");
            AuthUserRevokeRoleResponse response =
                    ask(
                            session,
                            "UserRevokeRole",
                            AuthUserRevokeRoleResponse.parser(),
                            AuthUserRevokeRoleRequest.newBuilder()
                                    .setName(Bytes.text(args.getFirst()))
                                    .setRole(Bytes.text(args.get(1)))
                                    .build());
            session.show(
                    new Reply.Plain(
                            response,
                            response.getHeader(),
                            "Role %s is revoked from user %s"
                                    .formatted(args.get(1), args.getFirst())));
        });
    }
}
