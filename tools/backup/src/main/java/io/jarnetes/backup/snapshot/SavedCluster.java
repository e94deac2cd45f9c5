package io.jarnetes.backup.snapshot;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.backup.files.Backup;
import io.jarnetes.backup.files.Steps;
import io.jarnetes.backup.values.Prefixes;
import io.jarnetes.base.Failure;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.directory.ExtraArgs;
import io.jarnetes.cluster.directory.LastRestore;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.directory.Staging;
import io.jarnetes.cluster.directory.Swap;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.up.InitialData;
import io.jarnetes.etcd.access.reader.SnapshotReader;
import io.jarnetes.etcd.access.reader.StoreReader;
import io.jarnetes.etcd.storage.backend.Backend;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A backup that is to be restored, into a cluster or as a new one. */
public final class SavedCluster implements InitialData {

    /** More writes than a cluster can have had since the revision that we know of. */
    static final long REVISION_MARGIN = 1_000_000_000;

    private final Path source;
    private final Backup backup;
    private final Invocation invocation;
    private final @Nullable Settings settings;

    private SavedCluster(Path source, Backup backup, Invocation invocation) throws IOException {
        this.source = source;
        this.backup = backup;
        this.invocation = invocation;
        Path entry = backup.entry(Settings.ENTRY);
        try (InputStream in = entry == null ? null : Files.newInputStream(entry)) {
            this.settings = in == null ? null : Settings.read(in);
        }
    }

    /**
     * @throws UserException if it has no Kubernetes cluster
     */
    public static SavedCluster open(Path source, Invocation invocation) {
        Backup backup = Backups.open(source, Backup.Damage.REPLAY, invocation);
        try {
            return new SavedCluster(source, backup, invocation);
        } catch (IOException e) {
            backup.close();
            throw UserException.because(source + " is damaged", e);
        } catch (RuntimeException e) {
            backup.close();
            throw e;
        }
    }

    /** The options of a new cluster, for flags that aren't given. */
    public ClusterSpec over(ClusterSpec usual) {
        return settings == null
                ? usual
                : usual.withMembers(settings.members())
                        .withNodes(settings.workers() ? usual.nodes() : settings.nodes());
    }

    @Override
    public String source() {
        return source.toString();
    }

    /** The backup may come from anybody, so only a plain path becomes a flag. */
    @Override
    public Optional<String> etcdPrefix() {
        List<String> clusters = Prefixes.find(backup.store(), 0);
        return clusters.stream()
                .filter(prefix -> clusters.size() == 1 && prefix.matches("(/[\\w.-]+)+"))
                .findFirst();
    }

    @Override
    public String identity() {
        return settings == null ? "" : settings.identity();
    }

    /** Says which alarms a restore clears; empty if the snapshot has none. */
    Optional<String> clearedAlarms() {
        List<String> alarms = backup.store().alarms();
        return alarms.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "cleared the snapshot's alarm %s; etcd raises it again if its cause remains"
                                .formatted(String.join(" and ", alarms)));
    }

    @Override
    public Optional<String> fill(Path dir) {
        List<String> clusters = Prefixes.find(backup.store(), 0);
        if (clusters.size() > 1
                && !ExtraArgs.namesEtcdPrefix(Remembered.read(dir).lastStart().components())) {
            throw chooseCluster("holds several clusters", clusters);
        }
        EncryptionKeys keys = new EncryptionKeys(dir, Remembered.read(dir));
        Path needed = keys(keys, null, "--kube-apiserver-arg encryption-provider-config=FILE");
        wrongKeys(keys, needed)
                .ifPresent(why -> {
                    throw new UserException(why + "; leave that flag out");
                });
        try (Staging staging = Staging.begin(dir)) {
            stage(staging, dir, 0, needed);
            new Swap(dir).run(staging.name());
        }
        return clearedAlarms();
    }

    /**
     * Builds the restored members beside those of a data directory.
     *
     * @param seen the highest revision that the cluster is known to have had
     * @param keys as {@link #keys} has chosen them
     * @return the new revision
     */
    long stage(Staging staging, Path dir, long seen, @Nullable Path keys) {
        Remembered remembered = Remembered.read(dir);
        requireFits(remembered.lastStart());
        long bump = REVISION_MARGIN + Math.max(0, seen - revision());
        try (Steps steps = new Steps(invocation)) {
            steps.begin("Writing the members' data");
            Path database = database();
            long revision =
                    new RestoredMembers(dir, staging.name())
                            .fill(
                                    database,
                                    bump,
                                    clearedAlarms().isPresent(),
                                    keys,
                                    CommandLines.ofLastStart(dir),
                                    invocation);
            record(revision, database, remembered)
                    .write(dir.resolve(staging.name()).resolve(Swap.NEW));
            return revision;
        } catch (RuntimeException e) {
            throw explained(e);
        }
    }

    private LastRestore record(long revision, Path file, Remembered remembered) {
        try (Backend database = SnapshotReader.database(file)) {
            Lineage taken =
                    Lineage.of(
                            store(),
                            database,
                            ExtraArgs.etcdPrefix(remembered.lastStart().components()),
                            Lineage.LogEnd.UNKNOWN);
            boolean lasts = !Backup.isStream(source) && Files.isRegularFile(source);
            return new LastRestore(
                    revision,
                    taken.revision,
                    taken.uid,
                    taken.members,
                    lasts ? source.toAbsolutePath().normalize().toString() : "");
        }
    }

    StoreReader store() {
        return backup.store();
    }

    /**
     * Builds the database to restore; call this only once. It includes the WAL's uncommitted
     * entries, because lost members may have acknowledged them.
     */
    Path database() {
        return backup.database(true);
    }

    /**
     * Whether a restore into the running cluster would accept this backup's contents.
     *
     * @param original the source, or the folder of which it is a copy
     */
    boolean isRestorable(Path dir, Path original) {
        Remembered remembered = Remembered.read(dir);
        EncryptionKeys keys = new EncryptionKeys(dir, remembered);
        try {
            requireFits(remembered.lastStart());
            return wrongKeys(keys, keys(keys, null, "", original)).isEmpty();
        } catch (UserException e) {
            return false;
        }
    }

    /** Only a restore reads the freelist, and etcdutl's error about it names a temporary copy. */
    private RuntimeException explained(RuntimeException failure) {
        Failure damage = Failure.of(failure);
        return damage.kind() == Failure.Kind.DATA_DAMAGED
                ? new UserException(
                        "%s is damaged: %s; `jarnetes open %s` still shows its objects"
                                .formatted(
                                        source,
                                        damage.cause(),
                                        ShellSyntax.current().quoted(source)),
                        failure)
                : failure;
    }

    private long revision() {
        return backup.store().position().revision();
    }

    private List<String> otherClusters(String prefix) {
        return Prefixes.find(backup.store(), 0).stream()
                .filter(each -> !each.equals(prefix))
                .filter(each -> backup.store().get(each + "/namespaces/default", 0) != null)
                .toList();
    }

    private UserException chooseCluster(String problem, List<String> prefixes) {
        return new UserException(
                "%s %s; start a new cluster from it with --kube-apiserver-arg=etcd-prefix=PREFIX, and choose from %s"
                        .formatted(source, problem, Prefixes.text(prefixes)));
    }

    private void requireFits(ClusterSpec options) {
        String prefix = ExtraArgs.etcdPrefix(options.components());
        List<String> others = otherClusters(prefix);
        if (backup.store().get(prefix + "/namespaces/default", 0) == null) {
            if (!others.isEmpty()) {
                throw chooseCluster("has no Kubernetes cluster under " + prefix, others);
            }
            throw new UserException(
                    "%s has no Kubernetes cluster under %s; `jarnetes etcdutl snapshot restore` restores any etcd"
                            .formatted(source, prefix));
        }
        if (!others.isEmpty()) {
            invocation
                    .err()
                    .printf(
                            "%s also has clusters under %s; their keys are restored, but only %s is served%n",
                            source, Prefixes.text(others), prefix);
        }
        // Pods that were only simulated would begin to run, or real ones would vanish.
        if (settings != null && settings.workers() != options.workers().enabled()) {
            throw new UserException(
                    settings.workers()
                            ? source
                                    + " is a cluster with real workers; it needs one that is started with --workers"
                            : source
                                    + " is a cluster with simulated nodes, and this one has real workers");
        }
    }

    /**
     * Chooses the EncryptionConfiguration for the restored cluster.
     *
     * @param given the user's choice; null for none
     * @param flag by which the user can choose
     * @return null if the backup needs none
     * @throws UserException if no known key decrypts its Secrets
     */
    @Nullable Path keys(EncryptionKeys keys, @Nullable Path given, String flag) {
        return keys(keys, given, flag, source);
    }

    private @Nullable Path keys(
            EncryptionKeys keys, @Nullable Path given, String flag, Path original) {
        Path own = given == null ? backup.encryption() : given;
        if (own != null) {
            try {
                StoredValues.decryptedBy(own);
            } catch (IOException e) {
                throw new UserException(
                        "the keys in %s can't be used: %s"
                                .formatted(
                                        given == null ? source : given,
                                        Sentence.of(e).replaceAll("\\p{Cc}", "?")),
                        e);
            }
        }
        // A saved cluster comes back as it was, even with Secrets whose key was lost before.
        if (own != null && given == null && settings != null) {
            return own;
        }
        Optional<Path> found =
                given == null
                        ? keys.find(own == null ? keys.usual() : own, backup.store())
                                .or(() -> EncryptionKeys.around(backup).filter(this::isDecryptedBy))
                        : Optional.of(given).filter(this::isDecryptedBy);
        if (found.isPresent() || EncryptionKeys.decrypts(StoredValues.inClear(), backup.store())) {
            return found.orElse(null);
        }
        // One Secret whose key is lost must not keep the members' own data from being restored.
        if (given == null && keys.belongTo(original)) {
            return null;
        }
        throw new UserException(
                given != null
                        ? "the keys in %s don't decrypt the Secrets in %s".formatted(given, source)
                        : "%s has Secrets that no key of this cluster decrypts, so it is probably another cluster's; save that one with `jarnetes snapshot save`, which includes the keys, or name them with %s"
                                .formatted(source, flag));
    }

    /** Says so if the API server gets the user's own file of keys, and that won't do. */
    Optional<String> wrongKeys(EncryptionKeys keys, @Nullable Path needed) {
        Path own = keys.lastUsed();
        return needed != null
                        && !own.equals(keys.usual())
                        && !EncryptionKeys.same(own, needed)
                        && !isDecryptedBy(own)
                ? Optional.of(
                        "the API server's --encryption-provider-config is %s, which doesn't decrypt the saved Secrets"
                                .formatted(own))
                : Optional.empty();
    }

    private boolean isDecryptedBy(Path keys) {
        return EncryptionKeys.decrypts(keys, backup.store());
    }

    /** May be called more than once. */
    @Override
    public void close() {
        backup.close();
    }
}
