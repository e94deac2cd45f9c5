package io.jarnetes.etcd.ctl.etcdctl.keys;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.etcd.access.client.KeyRange;
import io.jarnetes.etcd.access.client.Method;
import io.jarnetes.etcd.ctl.command.Command;
import io.jarnetes.etcd.ctl.etcdctl.session.Session;
import io.jarnetes.etcd.ctl.etcdctl.session.Tool;
import io.jarnetes.etcd.proto.etcdserverpb.DeleteRangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.DeleteRangeResponse;
import io.jarnetes.text.GoQuote;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** {@code etcdctl del}: its flags and its request. */
public final class DelCommand {
    private static final long WARNING_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Flag<Boolean> prefix;
    private final Flag<Boolean> previous;
    private final Flag<Boolean> fromKey;
    private final Flag<Boolean> range;

    DelCommand(Flags flags) {
        prefix = flags.bool("prefix", false, "delete keys with matching prefix");
        previous = flags.bool("prev-kv", false, "return deleted key-value pairs");
        fromKey =
                flags.bool(
                        "from-key",
                        false,
                        "delete keys that are greater than or equal to the given key using byte"
                                + " compare");
        range = flags.bool("range", false, "delete range of keys");
    }

    public static void declare(Tool tool, Command command) {
        Session session = new Session(tool, command);
        DelCommand del = new DelCommand(command.flags());
        command.does(args -> {
            DeleteRangeRequest request = del.request(tool, args);
            session.show(
                    new KeyReplies.Deleted(
                            session.ask(
                                    Method.write("KV/DeleteRange", DeleteRangeResponse.parser()),
                                    request)));
        });
    }

    DeleteRangeRequest request(Tool tool, List<String> args) {
        if (args.isEmpty() || args.size() > 2) {
            throw Session.badArguments(
                    "del command needs one argument as key and an optional argument as range_end");
        }
        GetCommand.refuseBoth(prefix, fromKey);
        KeyRange keys = GetCommand.range(args, prefix.get(), fromKey.get());
        if (args.size() > 1 && !range.get()) {
            warn(tool, keys);
        }
        return DeleteRangeRequest.newBuilder()
                .setKey(keys.keyBytes())
                .setRangeEnd(keys.endBytes())
                .setPrevKv(previous.get())
                .build();
    }

    /**
     * Warns before deleting a range, because its arguments are easily mistaken for two keys, and
     * gives the user time to cancel.
     */
    private static void warn(Tool tool, KeyRange keys) {
        if (tool.at35()) {
            tool.err()
                    .println(
                            "In etcd v3.6, the operation will be suspended for a few seconds to"
                                    + " provide the user time to verify range.");
            return;
        }
        tool.err()
                .printf(
                        "Warning: Keys between %s and %s will be deleted. Please interrupt the"
                                + " command within next 2 seconds to cancel. You can provide"
                                + " `--range` flag to avoid the delay.%n",
                        GoQuote.ofBytes(keys.key()), GoQuote.ofBytes(keys.end()));
        long end = System.nanoTime() + WARNING_NANOS;
        for (long left = WARNING_NANOS; left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
            if (Thread.currentThread().isInterrupted()) {
                throw new io.jarnetes.etcd.ctl.command.ExitException(
                        io.jarnetes.etcd.ctl.command.ExitException.INTERRUPTED);
            }
        }
    }
}
