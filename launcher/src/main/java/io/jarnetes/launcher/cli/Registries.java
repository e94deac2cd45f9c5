package io.jarnetes.launcher.cli;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.backup.files.Backup;
import io.jarnetes.backup.files.KeyPrefix;
import io.jarnetes.backup.registry.Registry;
import io.jarnetes.backup.salvage.SalvageHint;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.cluster.components.EtcdAccess;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.etcd.access.reader.KeyReader;
import io.jarnetes.etcd.access.reader.ReadException;
import io.jarnetes.etcd.access.reader.StoreReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Opens the stores that one command reads, and closes them. */
public final class Registries implements AutoCloseable {
    private final RegistrySource source;
    private final Flag<String> snapshot;
    private final Flag<String> prefix;
    private final String key;
    private final Invocation invocation;

    private final List<Registry> opened = new ArrayList<>();
    private final List<Runnable> closers = new ArrayList<>();
    private @Nullable Registry main;
    private @Nullable EtcdAccess running;

    /**
     * @param key what the command reads, if the user has given it as a key; or else empty
     */
    public Registries(
            RegistrySource source,
            Flag<String> snapshot,
            Flag<String> prefix,
            String key,
            Invocation invocation) {
        this.source = source;
        this.snapshot = snapshot;
        this.prefix = prefix;
        this.key = key;
        this.invocation = invocation;
    }

    /** The store that the flags name: a backup, or a running etcd. */
    public Registry main() {
        if (main == null && snapshot.changed()) {
            source.refuseEtcdFlags();
            main = backup(snapshot.get());
        } else if (main == null) {
            EtcdAccess found = source.find(invocation.env());
            running = found;
            KeyReader etcd = KeyReader.evenWithoutQuorum(found.etcd());
            closers.add(etcd::close);
            etcd.unconfirmed()
                    .ifPresent(member ->
                            invocation
                                    .err()
                                    .printf(
                                            "Warning: etcd has no leader, so this is what the member at %s knows; it may lack the latest writes%n",
                                            member));
            main = add(etcd, found.values());
        }
        return main;
    }

    /** For a command whose arguments name all of its stores. */
    public void refuseMain() {
        source.refuseEtcdFlags();
        if (snapshot.changed()) {
            throw new UserException("--snapshot can't be used with two other backups");
        }
    }

    public Registry backup(String path) {
        if (path.isEmpty()) {
            throw new UserException("the name of the backup is empty");
        }
        Backup backup = source.open(Path.of(path), invocation);
        closers.add(backup::close);
        return add(backup.store(), source.valuesOf(backup, invocation.env()));
    }

    private Registry add(StoreReader store, StoredValues values) {
        opened.add(new Registry(store, values, prefix(store)));
        return opened.getLast();
    }

    private String prefix(StoreReader store) {
        if (prefix.changed()) {
            return ("/" + prefix.get() + "/").replaceAll("/+", "/").replaceFirst("/$", "");
        }
        try {
            return KeyPrefix.find(store, 0, key);
        } catch (ReadException e) {
            e.rethrowUnlessDenied();
            // This user may read only some keys.
            return "/registry";
        }
    }

    public List<String> warnings() {
        return opened.stream().flatMap(registry -> registry.warnings().stream()).toList();
    }

    /** Says what to do about a failed read. */
    public String explained(ReadException e) {
        String error = String.valueOf(e.getMessage());
        if (e.reason() == ReadException.Reason.COMPACTED) {
            return "that revision was compacted; `jarnetes registry history` lists the revisions of"
                    + " an object that are left"
                    + SalvageHint.forCompacted(main().store());
        }
        if (e.reason() == ReadException.Reason.FUTURE_REVISION) {
            return "etcd hasn't reached that revision yet";
        }
        if (running == null) {
            return "the backup can't be read: " + error;
        }
        if (error.contains("user name is empty")) {
            return "this etcd needs a user: --user NAME:PASSWORD";
        }
        String where = String.join(",", running.etcd().endpoints());
        return error.startsWith("etcdserver: ")
                ? "etcd at %s answers: %s".formatted(where, error)
                : "no etcd answers at %s (%s): check that it is running, and that --endpoints, --cacert, --cert and --key are right; if it is only slow, raise --command-timeout"
                        .formatted(where, error);
    }

    @Override
    public void close() {
        closers.forEach(Runnable::run);
    }
}
