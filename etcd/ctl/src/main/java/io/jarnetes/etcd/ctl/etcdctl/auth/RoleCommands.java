package io.jarnetes.etcd.ctl.etcdctl.auth;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.access.client.Client;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.client.KeyRange;
import io.jarnetes.etcd.access.client.Method;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.ctl.command.Command;
import io.jarnetes.etcd.ctl.etcdctl.session.Display;
import io.jarnetes.etcd.ctl.etcdctl.session.Fields;
import io.jarnetes.etcd.ctl.etcdctl.session.Reply;
import io.jarnetes.etcd.ctl.etcdctl.session.Session;
import io.jarnetes.etcd.ctl.etcdctl.session.Tool;
import io.jarnetes.etcd.proto.authpb.Permission;
import io.jarnetes.etcd.proto.etcdserverpb.AuthRoleAddRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthRoleAddResponse;
import io.jarnetes.etcd.proto.etcdserverpb.AuthRoleDeleteRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthRoleDeleteResponse;
import io.jarnetes.etcd.proto.etcdserverpb.AuthRoleGetRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthRoleGetResponse;
import io.jarnetes.etcd.proto.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthRoleGrantPermissionResponse;
import io.jarnetes.etcd.proto.etcdserverpb.AuthRoleListRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthRoleListResponse;
import io.jarnetes.etcd.proto.etcdserverpb.AuthRoleRevokePermissionRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthRoleRevokePermissionResponse;
import io.jarnetes.text.GoQuote;
import java.util.List;
import java.util.Locale;

/** {@code etcdctl role ...}. */
public final class RoleCommands {
    private RoleCommands() {}

    public static Command group(Tool tool) {
        return new Command("role <subcommand>", "Role related commands")
                .groupDeclaredBy(command -> new Session(tool, command))
                .add(
                        new Command("add <role name>", "Adds a new role")
                                .declaredBy(command -> add(tool, command)))
                .add(
                        new Command("delete <role name>", "Deletes a role")
                                .declaredBy(command -> delete(tool, command)))
                .add(
                        new Command("get <role name>", "Gets detailed information of a role")
                                .declaredBy(command -> get(tool, command)))
                .add(
                        new Command("list", "Lists all roles")
                                .declaredBy(command -> list(tool, command)))
                .add(
                        new Command(
                                        "grant-permission [options] <role name> <permission type>"
                                                + " <key> [endkey]",
                                        "Grants a key to a role")
                                .declaredBy(command -> grant(tool, command)))
                .add(
                        new Command(
                                        "revoke-permission <role name> <key> [endkey]",
                                        "Revokes a key from a role")
                                .declaredBy(command -> revoke(tool, command)));
    }

    private static <R> R ask(Session session, String name, Parser<R> parser, Message request) {
        return session.ask(Method.write("Auth/" + name, parser), request, Deadline.NEVER);
    }

    private static String only(List<String> args, String command) {
        if (args.size() != 1) {
            throw Session.badArguments(command + " command requires role name as its argument");
        }
        return args.getFirst();
    }

    private static void add(Tool tool, Command command) {
        Session session = new Session(tool, command);
        command.does(args -> {
            String name = only(args, "role add");
            AuthRoleAddResponse response =
                    ask(
                            session,
                            "RoleAdd",
                            AuthRoleAddResponse.parser(),
                            AuthRoleAddRequest.newBuilder().setName(Bytes.text(name)).build());
            session.show(
                    new Reply.Plain(response, response.getHeader(), "Role " + name + " created"));
        });
    }

    private static void delete(Tool tool, Command command) {
        Session session = new Session(tool, command);
        command.does(args -> {
            String name = only(args, "role delete");
            AuthRoleDeleteResponse response =
                    ask(
                            session,
                            "RoleDelete",
                            AuthRoleDeleteResponse.parser(),
                            AuthRoleDeleteRequest.newBuilder().setRole(Bytes.text(name)).build());
            session.show(
                    new Reply.Plain(response, response.getHeader(), "Role " + name + " deleted"));
        });
    }

    private static void get(Tool tool, Command command) {
        Session session = new Session(tool, command);
        command.does(args -> {
            String name = only(args, "role get");
            try (Client client = session.client()) {
                session.show(get(client, name));
            } catch (ClientException e) {
                throw Session.failed(e);
            }
        });
    }

    static RoleReply get(Client client, String name) {
        return new RoleReply(
                client.call(
                        Method.read("Auth/RoleGet", AuthRoleGetResponse.parser()),
                        AuthRoleGetRequest.newBuilder().setRole(Bytes.text(name)).build(),
                        Deadline.NEVER),
                name);
    }

    private static void list(Tool tool, Command command) {
        Session session = new Session(tool, command);
        command.does(args -> {
            if (!args.isEmpty()) {
                throw Session.badArguments("role list command requires no arguments");
            }
            session.show(
                    new Roles(
                            session.ask(
                                    Method.read("Auth/RoleList", AuthRoleListResponse.parser()),
                                    AuthRoleListRequest.getDefaultInstance(),
                                    Deadline.NEVER)));
        });
    }

    /** Prints the names of all roles. */
    private record Roles(AuthRoleListResponse response) implements Reply {
        @Override
        public void simple(Display display) {
            response.getRolesList().forEach(role -> display.out().println(Bytes.of(role)));
        }

        @Override
        public void fields(Fields fields) {
            fields.header(response.getHeader());
            StringBuilder roles = new StringBuilder("\"Roles\" :");
            response.getRolesList()
                    .forEach(role -> roles.append(' ').append(GoQuote.ofBytes(Bytes.of(role))));
            fields.out().println(roles);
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

    /** The flags that select the keys. */
    private record Which(Flag<Boolean> prefix, Flag<Boolean> fromKey) {
        static Which declare(Command command, String verb) {
            return new Which(
                    command.flags().bool("prefix", false, verb + " a prefix permission"),
                    command.flags()
                            .bool(
                                    "from-key",
                                    false,
                                    verb
                                            + " a permission of keys that are greater than or equal"
                                            + " to the given key using byte compare"));
        }

        KeyRange range(List<String> args) {
            String key = args.getFirst();
            if (prefix.get() && fromKey.get() && (args.size() == 1 || key.isEmpty())) {
                throw Session.badArguments("--from-key and --prefix flags are mutually exclusive");
            }
            if (key.isEmpty()) {
                return new KeyRange("\0", prefix.get() || fromKey.get() ? "\0" : "");
            }
            if (args.size() == 1) {
                return prefix.get()
                        ? KeyRange.prefix(key)
                        : fromKey.get() ? KeyRange.from(key) : KeyRange.of(key);
            }
            for (Flag<Boolean> flag : List.of(prefix, fromKey)) {
                if (flag.get()) {
                    throw Session.badArguments(
                            "unexpected endkey argument with --" + flag.name() + " flag");
                }
            }
            return new KeyRange(key, args.get(1));
        }
    }

    private static void grant(Tool tool, Command command) {
        Session session = new Session(tool, command);
        Which which = Which.declare(command, "grant");
        command.does(args -> {
            if (args.size() < 3) {
                throw Session.badArguments(
                        "role grant command requires role name, permission type, and key [endkey]"
                                + " as its argument");
            }
            Permission.Type type =
                    switch (args.get(1).toUpperCase(Locale.ROOT)) {
                        case "READ" -> Permission.Type.READ;
                        case "WRITE" -> Permission.Type.WRITE;
                        case "READWRITE" -> Permission.Type.READWRITE;
                        default ->
                                throw Session.badArguments(
                                        "invalid permission type: " + args.get(1));
                    };
            KeyRange range = which.range(args.subList(2, args.size()));
            AuthRoleGrantPermissionResponse response =
                    ask(
                            session,
                            "RoleGrantPermission",
                            AuthRoleGrantPermissionResponse.parser(),
                            AuthRoleGrantPermissionRequest.newBuilder()
                                    .setName(Bytes.text(args.getFirst()))
                                    .setPerm(
                                            Permission.newBuilder()
                                                    .setPermType(type)
                                                    .setKey(range.keyBytes())
                                                    .setRangeEnd(range.endBytes()))
                                    .build());
            session.show(
                    new Reply.Plain(
                            response,
                            response.getHeader(),
                            "Role " + args.getFirst() + " updated"));
        });
    }

    private static void revoke(Tool tool, Command command) {
        Session session = new Session(tool, command);
        Which which = Which.declare(command, "revoke");
        command.does(args -> {
            if (args.size() < 2) {
                throw Session.badArguments(
                        "role revoke-permission command requires role name and key [endkey] as its"
                                + " argument");
            }
            KeyRange range = which.range(args.subList(1, args.size()));
            AuthRoleRevokePermissionResponse response =
                    ask(
                            session,
                            "RoleRevokePermission",
                            AuthRoleRevokePermissionResponse.parser(),
                            AuthRoleRevokePermissionRequest.newBuilder()
                                    .setRole(Bytes.text(args.getFirst()))
                                    .setKey(range.keyBytes())
                                    .setRangeEnd(range.endBytes())
                                    .build());
            String keys =
                    switch (range.end()) {
                        case "" -> "key " + args.get(1);
                        case "\0" -> "range [" + args.get(1) + ", <open ended>";
                        default -> "range [" + args.get(1) + ", " + range.end() + ")";
                    };
            session.show(
                    new Reply.Plain(
                            response,
                            response.getHeader(),
                            "Permission of " + keys + " is revoked from role " + args.getFirst()));
        });
    }
}
