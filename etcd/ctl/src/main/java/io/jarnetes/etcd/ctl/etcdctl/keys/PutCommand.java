package io.jarnetes.etcd.ctl.etcdctl.keys;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.access.client.Method;
import io.jarnetes.etcd.ctl.command.Command;
import io.jarnetes.etcd.ctl.etcdctl.session.Numbers;
import io.jarnetes.etcd.ctl.etcdctl.session.Session;
import io.jarnetes.etcd.ctl.etcdctl.session.Terminal;
import io.jarnetes.etcd.ctl.etcdctl.session.Tool;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.PutResponse;
import java.util.List;

/** {@code etcdctl put}: its flags and its request. */
public final class PutCommand {
    private static final String ARGUMENTS =
            "put command needs 1 argument and input from stdin or 2 arguments";

    private final Flag<String> lease;
    private final Flag<Boolean> previous;
    private final Flag<Boolean> ignoreValue;
    private final Flag<Boolean> ignoreLease;

    PutCommand(Flags flags) {
        lease = flags.string("lease", "0", "lease ID (in hexadecimal) to attach to the key");
        previous =
                flags.bool(
                        "prev-kv", false, "return the previous key-value pair before modification");
        ignoreValue = flags.bool("ignore-value", false, "updates the key using its current value");
        ignoreLease = flags.bool("ignore-lease", false, "updates the key using its current lease");
    }

    public static void declare(Tool tool, Command command) {
        command.describe(
                """
                Without a value, put reads it from standard input: cat file | put <key>
                If the value begins with '-', write '--' before it: put <key> -- <value>
                """);
        Session session = new Session(tool, command);
        PutCommand put = new PutCommand(command.flags());
        command.does(args -> {
            PutRequest request = put.request(tool, args);
            session.show(
                    new KeyReplies.Put(
                            session.ask(Method.write("KV/Put", PutResponse.parser()), request)));
        });
    }

    PutRequest request(Tool tool, List<String> args) {
        if (args.isEmpty()) {
            throw Session.badArguments(ARGUMENTS);
        }
        if (ignoreValue.get() && args.size() > 1) {
            throw Session.badArguments(
                    "put command needs only 1 argument when 'ignore-value' is set");
        }
        PutRequest.Builder request = PutRequest.newBuilder().setKey(Bytes.raw(args.getFirst()));
        if (!ignoreValue.get()) {
            request.setValue(Bytes.raw(value(tool, args)));
        }
        return request.setLease(Numbers.lease("bad lease ID", lease.get()))
                .setPrevKv(previous.get())
                .setIgnoreValue(ignoreValue.get())
                .setIgnoreLease(ignoreLease.get())
                .build();
    }

    private static String value(Tool tool, List<String> args) {
        if (args.size() > 1) {
            return args.get(1);
        }
        String value = Terminal.all(tool);
        if (value.isEmpty()) {
            throw Session.badArguments(ARGUMENTS);
        }
        return value;
    }
}
