package io.jarnetes.etcd.ctl.etcdctl.keys;

import com.google.protobuf.ByteString;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.access.client.Client;
import io.jarnetes.etcd.access.client.ClientConfig;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.client.KeyRange;
import io.jarnetes.etcd.access.client.Method;
import io.jarnetes.etcd.access.client.Methods;
import io.jarnetes.etcd.access.client.Security;
import io.jarnetes.etcd.access.client.Watch;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.ctl.command.Command;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.ctl.etcdctl.session.Session;
import io.jarnetes.etcd.ctl.etcdctl.session.Tool;
import io.jarnetes.etcd.proto.etcdserverpb.DeleteRangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.PutResponse;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.RequestOp;
import io.jarnetes.etcd.proto.etcdserverpb.TxnRequest;
import io.jarnetes.etcd.proto.etcdserverpb.TxnResponse;
import io.jarnetes.etcd.proto.etcdserverpb.WatchCreateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchResponse;
import io.jarnetes.etcd.proto.mvccpb.Event;
import io.jarnetes.etcd.proto.mvccpb.KeyValue;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** {@code etcdctl make-mirror}: copies keys to another cluster, then repeats all changes there. */
public final class MirrorCommand {
    private static final long PAGE_KEYS = 1000;
    private static final long REPORT_MILLIS = 30_000;
    private static final long MAX_TXN_OPS = 128;

    private final Flag<String> prefix;
    private final Flag<Long> revision;
    private final Flag<Long> maxTxnOps;
    private final Flag<String> destPrefix;
    private final Flag<Boolean> noDestPrefix;
    private final Flag<String> certificate;
    private final Flag<String> key;
    private final Flag<String> authorities;
    private final Flag<Boolean> insecureTransport;
    private final Flag<String> user;
    private final Flag<String> password;
    private final AtomicLong total = new AtomicLong();

    private MirrorCommand(Flags flags) {
        prefix = flags.string("prefix", "", "Key-value prefix to mirror");
        revision = flags.longInteger("rev", 0, "Specify the kv revision to start to mirror");
        maxTxnOps =
                flags.unsigned(
                        "max-txn-ops",
                        MAX_TXN_OPS,
                        "Maximum number of operations permitted in a transaction during syncing"
                                + " updates.");
        destPrefix =
                flags.string(
                        "dest-prefix",
                        "",
                        "destination prefix to mirror a prefix to a different prefix in the"
                                + " destination cluster");
        noDestPrefix =
                flags.bool(
                        "no-dest-prefix",
                        false,
                        "mirror key-values to the root of the destination cluster");
        certificate =
                flags.string(
                        "dest-cert",
                        "",
                        "Identify secure client using this TLS certificate file for the"
                                + " destination cluster");
        key = flags.string("dest-key", "", "Identify secure client using this TLS key file");
        authorities =
                flags.string(
                        "dest-cacert",
                        "",
                        "Verify certificates of TLS enabled secure servers using this CA bundle");
        insecureTransport =
                flags.bool(
                        "dest-insecure-transport",
                        true,
                        "Disable transport security for client connections");
        user =
                flags.string(
                        "dest-user",
                        "",
                        "Destination username[:password] for authentication (prompt if password is"
                                + " not supplied)");
        password =
                flags.string(
                        "dest-password",
                        "",
                        "Destination password for authentication (if this option is used, --user"
                                + " option shouldn't include password)");
    }

    public static void declare(Tool tool, Command command) {
        Session session = new Session(tool, command);
        MirrorCommand mirror = new MirrorCommand(command.flags());
        command.does(args -> {
            if (args.size() != 1) {
                throw Session.badArguments("make-mirror takes one destination argument");
            }
            if (mirror.noDestPrefix.get() && !mirror.destPrefix.get().isEmpty()) {
                throw Session.badArguments(
                        "`--dest-prefix` and `--no-dest-prefix` cannot be set at the same time,"
                                + " choose one");
            }
            mirror.run(session, args.getFirst());
        });
    }

    private void run(Session session, String destination) {
        ClientConfig source = session.config();
        boolean secure =
                !certificate.get().isEmpty()
                        || !key.get().isEmpty()
                        || !authorities.get().isEmpty()
                        || !insecureTransport.get();
        ClientConfig target =
                new ClientConfig(
                        List.of(destination),
                        source.dialTimeout(),
                        source.keepAliveTime(),
                        source.keepAliveTimeout(),
                        source.maxSendBytes(),
                        source.maxReceiveBytes(),
                        secure
                                ? new Security(
                                        Bytes.text(certificate.get()),
                                        Bytes.text(key.get()),
                                        Bytes.text(authorities.get()),
                                        false,
                                        "")
                                : null,
                        session.login(user.get(), password.get(), "Destination Password: "));
        try (Client to = session.client(target);
                Client from = session.client()) {
            Thread.ofPlatform().daemon().name("etcdctl-report").start(() -> report(session.tool()));
            long next = revision.get() > 1 ? revision.get() : copy(from, to) + 1;
            follow(from, to, next);
        } catch (ClientException e) {
            throw Session.failed(e);
        }
    }

    private void report(Tool tool) {
        try {
            while (true) {
                Thread.sleep(REPORT_MILLIS);
                tool.out().println(total.get());
                tool.out().flush();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The key in the other cluster. */
    private ByteString moved(ByteString from) {
        String there =
                noDestPrefix.get()
                        ? ""
                        : destPrefix.get().isEmpty() ? prefix.get() : destPrefix.get();
        return Bytes.raw(there + Bytes.of(from).substring(prefix.get().length()));
    }

    /** Copies all present keys in pages, all at one revision, and returns that revision. */
    private long copy(Client from, Client to) {
        KeyRange all = KeyRange.prefix(prefix.get());
        ByteString next = all.keyBytes();
        long at = 0;
        while (true) {
            RangeResponse page =
                    from.call(
                            Methods.range(),
                            RangeRequest.newBuilder()
                                    .setKey(next)
                                    .setRangeEnd(all.endBytes())
                                    .setRevision(at)
                                    .setLimit(PAGE_KEYS)
                                    .build(),
                            Deadline.NEVER);
            at = at == 0 ? page.getHeader().getRevision() : at;
            for (KeyValue pair : page.getKvsList()) {
                to.call(
                        Method.write("KV/Put", PutResponse.parser()),
                        PutRequest.newBuilder()
                                .setKey(moved(pair.getKey()))
                                .setValue(pair.getValue())
                                .build(),
                        Deadline.NEVER);
                total.incrementAndGet();
            }
            if (!page.getMore()) {
                return at;
            }
            next = page.getKvs(page.getKvsCount() - 1).getKey().concat(Bytes.raw("\0"));
        }
    }

    /** Repeats each revision in one transaction, or in several if it is too large for one. */
    private void follow(Client from, Client to, long next) {
        KeyRange all = KeyRange.prefix(prefix.get());
        WatchCreateRequest request =
                WatchCreateRequest.newBuilder()
                        .setKey(all.keyBytes())
                        .setRangeEnd(all.endBytes())
                        .setStartRevision(next)
                        .build();
        try (Watch watch = new Watch(from, request)) {
            while (true) {
                WatchResponse response = watch.next();
                if (response.getCanceled()) {
                    throw new ExitException(
                            "etcdserver: mvcc: required revision has been compacted");
                }
                List<RequestOp> changes = new ArrayList<>();
                long last = 0;
                for (Event event : response.getEventsList()) {
                    long current = event.getKv().getModRevision();
                    if (current > last || changes.size() >= maxTxnOps.get()) {
                        apply(to, changes);
                    }
                    last = current;
                    changes.add(change(event));
                    total.incrementAndGet();
                }
                apply(to, changes);
            }
        }
    }

    private RequestOp change(Event event) {
        ByteString there = moved(event.getKv().getKey());
        return event.getType() == Event.EventType.DELETE
                ? RequestOp.newBuilder()
                        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(there))
                        .build()
                : RequestOp.newBuilder()
                        .setRequestPut(
                                PutRequest.newBuilder()
                                        .setKey(there)
                                        .setValue(event.getKv().getValue()))
                        .build();
    }

    private static void apply(Client to, List<RequestOp> changes) {
        if (!changes.isEmpty()) {
            to.call(
                    Method.write("KV/Txn", TxnResponse.parser()),
                    TxnRequest.newBuilder().addAllSuccess(changes).build(),
                    Deadline.NEVER);
            changes.clear();
        }
    }
}
