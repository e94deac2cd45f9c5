package io.jarnetes.testhost.reset;

import io.jarnetes.base.Program;
import io.jarnetes.cluster.components.Activities;
import io.jarnetes.cluster.components.EtcdAccess;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.timeout.ProgressTimeout;
import io.jarnetes.etcd.client.ClientTls;
import io.jarnetes.etcd.client.EtcdClient;
import io.jarnetes.etcd.client.EtcdClientConfig;
import io.jarnetes.etcd.client.WatchClient;
import io.jarnetes.etcd.client.WatchOptions;
import io.jarnetes.etcd.client.kv.KeyValue;
import io.jarnetes.etcd.client.kv.Keys;
import io.jarnetes.etcd.client.kv.Op;
import io.jarnetes.etcd.client.kv.OpResult;
import io.jarnetes.etcd.client.kv.RangeOptions;
import io.jarnetes.pki.PkiDirectory;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Saves states of {@code /registry} in memory and restores them, directly in etcd, bypassing
 * finalizers, graceful deletion and admission. API servers follow etcd as always, so watches see
 * the changes.
 *
 * <p>Controllers and nodes are paused until their informers show the whole restored state, because
 * they would repair a part of it. Events, bindings and other clients' writes may still be on their
 * way. So the reset continues until all {@link Activities} are at rest and nobody has written for a
 * moment, and undoes such writes as well. Reactions to the saved state itself stay ({@link
 * RewriteDetector}).
 */
public final class Snapshots implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final int WRITES_IN_FLIGHT = 64;
    private static final String ACCOUNTS = Restoration.PREFIX + "serviceaccounts/kube-system/";

    private final EventLoopGroup loops;
    private final EtcdClient client;
    private final Activities activities;
    private final RegistryChanges changes = new RegistryChanges();
    private final WatchClient.Watch watch;
    private final TreeMap<String, List<KeyValue>> saved = new TreeMap<>();

    /**
     * @param pki keys and certificates; null if etcd speaks plain HTTP
     * @param running the programs of the control plane; kept current by the caller
     */
    public Snapshots(List<String> endpoints, @Nullable PkiDirectory pki, List<Program> running) {
        activities = new Activities(running, LIMIT);
        loops =
                new MultiThreadIoEventLoopGroup(
                        1, new DefaultThreadFactory("snapshots", true), NioIoHandler.newFactory());
        List<URI> urls = endpoints.stream().map(URI::create).toList();
        client =
                new EtcdClient(
                        EtcdClientConfig.of(
                                urls,
                                pki == null
                                        ? null
                                        : ClientTls.fromPem(
                                                pki.certificate("etcd/ca"),
                                                pki.certificate(EtcdAccess.CLIENT),
                                                pki.key(EtcdAccess.CLIENT))),
                        loops);
        long revision = read(ACCOUNTS).header().revision();
        watch =
                client.watch()
                        .start(
                                WatchOptions.prefix(Keys.utf8(Restoration.PREFIX))
                                        .from(revision + 1),
                                changes);
    }

    /** Saves the state as soon as it has settled. */
    public synchronized void save(String name) {
        awaitSettled(new ProgressTimeout(LIMIT));
        saved.put(name, read(Restoration.PREFIX).kvs());
    }

    /**
     * Restores a saved state.
     *
     * @throws UserException if there is none with this name, or if others don't stop writing
     */
    public synchronized void reset(String name) {
        List<KeyValue> then = saved.get(name);
        if (then == null) {
            throw new UserException(
                    "there is no snapshot \"%s\"; %s"
                            .formatted(
                                    name,
                                    saved.isEmpty()
                                            ? "none was saved"
                                            : "the saved ones are "
                                                    + String.join(", ", saved.keySet())));
        }
        ProgressTimeout timeout = new ProgressTimeout(LIMIT);
        RewriteDetector rewrites = new RewriteDetector();
        boolean settled = activities.atRest();
        while (true) {
            long asked;
            long revision;
            try (Activities.Pause _ = activities.pause()) {
                asked = System.nanoTime();
                OpResult.Range now = read(Restoration.PREFIX);
                List<Op> operations = Restoration.operations(then, now.kvs());
                if (operations.isEmpty() && settled) {
                    return;
                }
                requireTime(timeout);
                if (rewrites.persistent(Restoration.keys(operations))) {
                    break;
                }
                long writing = System.nanoTime();
                revision = Math.max(now.header().revision(), write(operations));
                // Many writes take long on an idle machine too, so only one counts as a sign of
                // load.
                long took = System.nanoTime() - writing;
                asked += took - took / Math.max(1, operations.size());
                activities.awaitInformers();
            }
            settled = settledAfter(revision, asked);
        }
        awaitSettled(timeout);
    }

    /**
     * Gives each operation a revision of its own: a watch that resumed from a shared one would lose
     * the other events. Returns the last revision.
     */
    private long write(List<Op> operations) {
        long revision = 0;
        for (List<Op> window :
                operations.stream().gather(Gatherers.windowFixed(WRITES_IN_FLIGHT)).toList()) {
            var sent =
                    window.stream()
                            .map(op ->
                                    client.kv().txn(new Op.Txn(List.of(), List.of(op), List.of())))
                            .toList();
            for (var answer : sent) {
                revision = Math.max(revision, EtcdClient.await(answer).header().revision());
            }
        }
        return revision;
    }

    private void awaitSettled(ProgressTimeout timeout) {
        while (true) {
            long asked = System.nanoTime();
            if (settledAfter(read(ACCOUNTS).header().revision(), asked)) {
                return;
            }
            requireTime(timeout);
        }
    }

    /** Waits for the end of all reactions to a revision; gives up at a write that comes soon. */
    private boolean settledAfter(long revision, long asked) {
        if (!changes.quietAfter(revision, asked, watch::requestProgress, LIMIT)) {
            return false;
        }
        activities.awaitRest();
        return true;
    }

    private void requireTime(ProgressTimeout timeout) {
        if (timeout.exhausted()) {
            throw new UserException(
                    "a client has kept writing objects for %d s, most recently %s; stop it first"
                            .formatted(timeout.waited().toSeconds(), changes.lastKey()));
        }
    }

    private OpResult.Range read(String prefix) {
        return EtcdClient.await(client.kv().range(RangeOptions.prefix(Keys.utf8(prefix))));
    }

    @Override
    public void close() {
        client.close();
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
