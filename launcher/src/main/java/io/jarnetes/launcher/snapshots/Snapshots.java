package io.jarnetes.launcher.snapshots;

import io.jarnetes.controllermanager.ControllerManager;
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
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.launcher.timeout.ProgressTimeout;
import io.jarnetes.pki.PkiDirectory;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Saves states of {@code /registry} in memory and restores them, directly in etcd, bypassing
 * finalizers, graceful deletion and admission. API servers follow etcd as always, so watches see
 * the changes.
 *
 * <p>Controllers, scheduler and nodes may still react to changes that a reset has undone. So the
 * reset continues until nobody has written for a moment, and undoes such reactions as well. Their
 * reactions to the saved state itself stay ({@link RewriteDetector}).
 */
public final class Snapshots implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final int WRITES_IN_FLIGHT = 64;
    private static final String ACCOUNTS = Restoration.PREFIX + "serviceaccounts/kube-system/";

    /**
     * How long the first state waits for the controllers' ServiceAccounts, which flags may disable.
     */
    private static final Duration ACCOUNTS_LIMIT = Duration.ofSeconds(10);

    private final EventLoopGroup loops;
    private final EtcdClient client;
    private final OrphanCollector orphans;
    private final RegistryChanges changes;
    private final WatchClient.Watch watch;
    private final TreeMap<String, Snapshot> saved = new TreeMap<>();

    /**
     * @param ids the UIDs of all objects, and those that they mention
     * @param revision the revision at which it was saved
     */
    private record Snapshot(List<KeyValue> kvs, Set<String> ids, long revision) {}

    /**
     * @param pki keys and certificates; null if etcd speaks plain HTTP
     */
    public Snapshots(List<String> endpoints, @Nullable PkiDirectory pki) {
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
                                                pki.certificate("etcd/healthcheck-client"),
                                                pki.key("etcd/healthcheck-client"))),
                        loops);
        orphans = new OrphanCollector(client.kv()::txn);
        changes = new RegistryChanges(orphans);
        OpResult.Range accounts = read(ACCOUNTS);
        changes.expect(missingAccounts(accounts.kvs()));
        watch =
                client.watch()
                        .start(
                                WatchOptions.prefix(Keys.utf8(Restoration.PREFIX))
                                        .from(accounts.header().revision() + 1),
                                changes);
    }

    private static Set<String> missingAccounts(List<KeyValue> present) {
        Set<String> keys = new HashSet<>();
        ControllerManager.accountNames().forEach(name -> keys.add(ACCOUNTS + name));
        present.forEach(kv -> keys.remove(new String(kv.key(), StandardCharsets.UTF_8)));
        return keys;
    }

    /**
     * Saves the state as soon as nobody has written for a moment. The first state waits for all
     * ServiceAccounts of controllers: a later reset would delete those that were created
     * afterwards.
     */
    public synchronized void save(String name) {
        changes.awaitExpected(ACCOUNTS_LIMIT);
        OpResult.Range now = quietState(new ProgressTimeout(LIMIT));
        saved.put(name, new Snapshot(now.kvs(), ObjectIds.in(now.kvs()), now.header().revision()));
    }

    /**
     * Restores a saved state.
     *
     * @throws UserException if there is none with this name, or if others don't stop writing
     */
    public synchronized void reset(String name) {
        Snapshot then = saved.get(name);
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
        boolean quiet = true;
        while (true) {
            long asked = System.nanoTime();
            OpResult.Range now = read(Restoration.PREFIX);
            List<Op> operations = Restoration.operations(then.kvs(), now.kvs());
            if (operations.isEmpty() && quiet) {
                return;
            }
            requireTime(timeout);
            if (rewrites.persistent(Restoration.keys(operations))) {
                quietState(timeout);
                return;
            }
            long revision = now.header().revision();
            if (!operations.isEmpty()) {
                orphans.expect(
                        now.kvs().stream()
                                .filter(kv -> kv.createRevision() > then.revision())
                                .toList(),
                        then.ids());
                revision = write(operations);
            }
            quiet = quietAfter(revision, asked);
        }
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

    /** Waits until nobody has written for a moment, and returns the state. */
    private OpResult.Range quietState(ProgressTimeout timeout) {
        while (true) {
            long asked = System.nanoTime();
            OpResult.Range now = read(Restoration.PREFIX);
            if (quietAfter(now.header().revision(), asked)) {
                return now;
            }
            requireTime(timeout);
        }
    }

    private boolean quietAfter(long revision, long asked) {
        return changes.quietAfter(revision, asked, watch::requestProgress, LIMIT);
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
