package io.jarnetes.etcd.ctl.etcdctl.keys;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.etcd.access.client.Client;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.client.Download;
import io.jarnetes.etcd.access.client.KeyRange;
import io.jarnetes.etcd.access.client.Methods;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.access.rpc.RpcException;
import io.jarnetes.etcd.ctl.command.Command;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.ctl.etcdctl.session.Display;
import io.jarnetes.etcd.ctl.etcdctl.session.Session;
import io.jarnetes.etcd.ctl.etcdctl.session.Tool;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest.SortOrder;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest.SortTarget;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.RangeStreamResponse;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** {@code etcdctl get}: its flags and its request. */
public final class GetCommand {

    private final Flag<String> consistency;
    private final Flag<String> order;
    private final Flag<String> sortBy;
    private final Flag<Long> limit;
    private final Flag<Boolean> prefix;
    private final Flag<Boolean> fromKey;
    private final Flag<Long> revision;
    private final Flag<Boolean> keysOnly;
    private final Flag<Boolean> countOnly;
    private final Flag<Boolean> valuesOnly;
    private final Flag<Long> minCreate;
    private final Flag<Long> maxCreate;
    private final Flag<Long> minModify;
    private final Flag<Long> maxModify;

    /** The flag {@code --stream}; null before 3.7. */
    private final @Nullable Flag<Boolean> stream;

    GetCommand(Flags flags, boolean streams) {
        stream = streams ? flags.bool("stream", false, "Use the RangeStream RPC") : null;
        consistency = flags.string("consistency", "l", "Linearizable(l) or Serializable(s)");
        order =
                flags.string(
                        "order", "", "Order of results; ASCEND or DESCEND (ASCEND by default)");
        sortBy = flags.string("sort-by", "", "Sort target; CREATE, KEY, MODIFY, VALUE, or VERSION");
        limit = flags.longInteger("limit", 0, "Maximum number of results");
        prefix = flags.bool("prefix", false, "Get keys with matching prefix");
        fromKey =
                flags.bool(
                        "from-key",
                        false,
                        "Get keys that are greater than or equal to the given key using byte"
                                + " compare");
        revision = flags.longInteger("rev", 0, "Specify the kv revision");
        keysOnly = flags.bool("keys-only", false, "Get only the keys");
        countOnly = flags.bool("count-only", false, "Get only the count");
        valuesOnly =
                flags.bool(
                        "print-value-only",
                        false,
                        "Only write values when using the \"simple\" output format");
        minCreate = flags.longInteger("min-create-rev", 0, "Minimum create revision");
        maxCreate = flags.longInteger("max-create-rev", 0, "Maximum create revision");
        minModify = flags.longInteger("min-mod-rev", 0, "Minimum modification revision");
        maxModify = flags.longInteger("max-mod-rev", 0, "Maximum modification revision");
    }

    public static void declare(Tool tool, Command command) {
        Session session = new Session(tool, command);
        GetCommand get = new GetCommand(command.flags(), tool.at37());
        if (tool.at35()) {
            List.of(get.minCreate, get.maxCreate, get.minModify, get.maxModify)
                    .forEach(command::hide);
        }
        command.does(args -> get.run(session, args));
    }

    private void run(Session session, List<String> args) {
        RangeRequest request = request(args);
        RangeResponse response =
                stream != null && stream.get()
                        ? streamed(session, request)
                        : session.ask(Methods.range(), request);
        Display.Format format = session.display().format();
        if (countOnly.get() && format != Display.Format.FIELDS) {
            throw Session.badArguments("--count-only is only for `--write-out=fields`");
        }
        if (valuesOnly.get() && format != Display.Format.SIMPLE) {
            throw Session.badArguments("print-value-only is only for `--write-out=simple`");
        }
        session.show(new KeyReplies.Got(response, valuesOnly.get()));
    }

    private static RangeResponse streamed(Session session, RangeRequest request) {
        Deadline deadline = session.deadline();
        RangeResponse.Builder all = RangeResponse.newBuilder();
        try (Client client = session.client();
                Download call = new Download(client, "KV/RangeStream", request, deadline)) {
            for (byte[] part = call.receive(); part != null; part = call.receive()) {
                all.mergeFrom(RangeStreamResponse.parseFrom(part).getRangeResponse());
            }
            return all.build();
        } catch (RpcException e) {
            throw Session.failed(ClientException.of(e));
        } catch (ClientException e) {
            throw Session.failed(e);
        } catch (InvalidProtocolBufferException e) {
            throw new ExitException(ExitException.ERROR, "unreadable answer: " + e.getMessage(), e);
        }
    }

    RangeRequest request(List<String> args) {
        if (args.isEmpty()) {
            throw Session.badArguments(
                    "get command needs one argument as key and an optional argument as range_end");
        }
        refuseBoth(prefix, fromKey);
        refuseBoth(keysOnly, countOnly);
        RangeRequest.Builder request =
                RangeRequest.newBuilder().setSerializable(serializable(consistency.get()));
        KeyRange range = range(args, prefix.get(), fromKey.get());
        sort(request);
        refuseBackwards("CreateRev", minCreate, maxCreate);
        refuseBackwards("ModRev", minModify, maxModify);
        return request.setKey(range.keyBytes())
                .setRangeEnd(range.endBytes())
                .setLimit(limit.get())
                .setRevision(Math.max(0, revision.get()))
                .setKeysOnly(keysOnly.get())
                .setCountOnly(countOnly.get())
                .setMinCreateRevision(Math.max(0, minCreate.get()))
                .setMaxCreateRevision(Math.max(0, maxCreate.get()))
                .setMinModRevision(Math.max(0, minModify.get()))
                .setMaxModRevision(Math.max(0, maxModify.get()))
                .build();
    }

    public static boolean serializable(String consistency) {
        return switch (consistency) {
            case "s" -> true;
            case "l" -> false;
            default ->
                    throw new ExitException(
                            ExitException.BAD_FEATURE,
                            "unknown consistency flag \"" + consistency + "\"");
        };
    }

    static void refuseBoth(Flag<Boolean> one, Flag<Boolean> other) {
        if (one.get() && other.get()) {
            throw Session.badArguments(
                    "`--%s` and `--%s` cannot be set at the same time, choose one"
                            .formatted(one.name(), other.name()));
        }
    }

    static KeyRange range(List<String> args, boolean prefix, boolean fromKey) {
        String key = args.getFirst();
        if (args.size() > 1) {
            if (prefix || fromKey) {
                throw Session.badArguments(
                        "too many arguments, only accept one argument when `--prefix` or"
                                + " `--from-key` is set");
            }
            return new KeyRange(key, args.get(1));
        }
        return prefix ? KeyRange.prefix(key) : fromKey ? KeyRange.from(key) : KeyRange.of(key);
    }

    private void sort(RangeRequest.Builder request) {
        SortOrder direction =
                switch (order.get().toUpperCase(Locale.ROOT)) {
                    case "ASCEND" -> SortOrder.ASCEND;
                    case "DESCEND" -> SortOrder.DESCEND;
                    case "" -> SortOrder.NONE;
                    default ->
                            throw new ExitException(
                                    ExitException.BAD_FEATURE, "bad sort order " + order.get());
                };
        SortTarget target =
                switch (sortBy.get().toUpperCase(Locale.ROOT)) {
                    case "CREATE" -> SortTarget.CREATE;
                    case "KEY", "" -> SortTarget.KEY;
                    case "MODIFY" -> SortTarget.MOD;
                    case "VALUE" -> SortTarget.VALUE;
                    case "VERSION" -> SortTarget.VERSION;
                    default ->
                            throw new ExitException(
                                    ExitException.BAD_FEATURE, "bad sort target " + sortBy.get());
                };
        // The server returns keys in ascending order anyway.
        boolean usual = target == SortTarget.KEY && direction == SortOrder.ASCEND;
        request.setSortOrder(usual ? SortOrder.NONE : direction).setSortTarget(target);
    }

    private static void refuseBackwards(String what, Flag<Long> least, Flag<Long> most) {
        if (most.get() > 0 && least.get() > most.get()) {
            throw new ExitException(
                    ExitException.BAD_FEATURE,
                    "getMin%s(=%d) > getMax%s(=%d)".formatted(what, least.get(), what, most.get()));
        }
    }
}
