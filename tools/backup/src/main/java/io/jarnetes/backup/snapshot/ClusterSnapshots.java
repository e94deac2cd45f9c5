package io.jarnetes.backup.snapshot;

import io.jarnetes.backup.files.Backup;
import io.jarnetes.backup.files.BackupFile;
import io.jarnetes.backup.files.Steps;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.components.EtcdAccess;
import io.jarnetes.cluster.components.Subprogram;
import io.jarnetes.cluster.control.ControlClient;
import io.jarnetes.cluster.control.Request;
import io.jarnetes.cluster.directory.Copies;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.DirectoryLock;
import io.jarnetes.cluster.directory.LastRestore;
import io.jarnetes.cluster.directory.MemberData;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.directory.Staging;
import io.jarnetes.cluster.directory.StateFile;
import io.jarnetes.cluster.directory.Swap;
import io.jarnetes.cluster.directory.TemporaryFolder;
import io.jarnetes.cluster.observe.ObservedMember;
import io.jarnetes.cluster.observe.Observer;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.state.ClusterState;
import io.jarnetes.cluster.state.ComponentStatus;
import io.jarnetes.cluster.state.MemberList;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.etcd.ctl.etcdctl.EtcdctlProgram;
import io.jarnetes.text.Humanize;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Saves and restores the cluster of a data directory, whether it runs or not. */
public final class ClusterSnapshots {

    private static final String WITHOUT_KEYS =
            "start it without that flag: give only the API server's other flags, or an empty --kube-apiserver-arg=";

    private final Path dir;
    private final Policy policy;
    private final Invocation invocation;
    private final Remembered remembered;
    private final ClusterSpec options;
    private final CommandLines lines;
    private final EncryptionKeys keys;
    private final boolean runs;

    /**
     * @param remembered of a directory that holds a cluster
     */
    public ClusterSnapshots(Path dir, Policy policy, Remembered remembered, Invocation invocation) {
        this.dir = dir;
        this.policy = policy;
        this.invocation = invocation;
        this.remembered = remembered;
        this.options = remembered.lastStart();
        this.lines = CommandLines.ofLastStart(dir);
        this.keys = new EncryptionKeys(dir, remembered);
        this.runs = DirectoryLock.isHeld(dir);
        if (!runs && new Swap(dir).isPending()) {
            // Finishes a restore that was killed.
            DataDirectory.open(dir).close();
        }
    }

    /**
     * @param earlier the new name of the snapshot that the file was before
     */
    public record Saved(long revision, Optional<Path> earlier) {}

    /**
     * @param withHistory whether this is a backup, or else has only the {@link CurrentState}
     */
    public Saved save(Path file, boolean withHistory, Instant now) {
        try (TemporaryFolder target = TemporaryFolder.beside(file);
                TemporaryFolder folder = new TemporaryFolder(invocation.env())) {
            Path part = target.path().resolve("snapshot");
            long revision = write(part, folder, withHistory, now, "Writing " + file);
            return new Saved(revision, SnapshotFile.putInPlace(part, file));
        } catch (IOException e) {
            throw UserException.because(file + " can't be written", e);
        }
    }

    private long write(
            Path part, TemporaryFolder folder, boolean withHistory, Instant now, String step)
            throws IOException {
        try (Backup backup =
                        Backups.open(
                                source(folder), Backup.Damage.REFUSE_WITHOUT_FLAG, invocation);
                Steps steps = new Steps(invocation)) {
            steps.begin(step);
            long revision = backup.store().position().revision();
            Settings settings =
                    new Settings(
                            now.truncatedTo(ChronoUnit.SECONDS),
                            revision,
                            lines.members().size(),
                            options.nodes(),
                            options.workers().enabled(),
                            remembered.identity());
            Path database = backup.database(false);
            Path keyFile = keysFor(backup);
            if (!withHistory) {
                CurrentState current = new CurrentState(folder);
                database = current.database(database);
                keyFile = keyFile == null ? null : current.keys(keyFile, backup.store());
            }
            SnapshotFile.write(part, database, keyFile, settings, steps);
            return revision;
        }
    }

    private Path source(TemporaryFolder folder) {
        if (runs && prefersFolders()) {
            invocation
                    .err()
                    .println(
                            "Warning: reading the members' folders, because too few members run for a quorum");
        } else if (runs) {
            try {
                return download(folder);
            } catch (UserException e) {
                if (invocation.stop().isDone()) {
                    throw e;
                }
                invocation
                        .err()
                        .println(
                                "Warning: reading the members' folders, because etcd gives no snapshot: "
                                        + Sentence.of(e));
            }
        }
        return Survivors.newest(dir, lines.members(), folder, invocation);
    }

    /**
     * Without a quorum, a member may serve no clients, or lag behind a stopped one. But if a
     * running member's folder was deleted or replaced, only the member still has its data.
     */
    private boolean prefersFolders() {
        List<String> running = new ArrayList<>(lines.voters());
        ClusterState state = StateFile.read(dir);
        state.statuses().stream()
                .filter(status -> status.state() != ComponentStatus.State.RUNNING)
                .forEach(status -> running.remove(status.name()));
        // On some full disks, `up` can't record that a member has ended.
        lines.members().stream()
                .filter(member -> running.contains(member.name()) && hasEnded(member))
                .forEach(member -> running.remove(member.name()));
        long voters = lines.voters().size() + state.members().unstartedVoters();
        return !MemberList.isQuorum(running.size(), voters)
                && lines.members().stream()
                        .filter(member -> running.contains(member.name()))
                        .allMatch(member -> MemberData.isInUse(member.folder()));
    }

    private boolean hasEnded(CommandLines.Member member) {
        if (!MemberData.exists(member.folder()) || MemberData.isInUse(member.folder())) {
            return false;
        }
        try (Observer observer = Observer.of(dir)) {
            return observer.member(member.name()).filter(ObservedMember::answers).isEmpty();
        }
    }

    private Path download(TemporaryFolder folder) {
        Path file = folder.newFile(BackupFile.DATABASE);
        try {
            return download(file, EtcdAccess.CLIENT);
        } catch (UserException e) {
            // With authentication, etcd gives a snapshot only to root.
            if (invocation.stop().isDone() || !Files.exists(lines.pki().resolve("etcd/root.crt"))) {
                throw e;
            }
            return download(file, "etcd/root");
        }
    }

    private Path download(Path file, String client) {
        List<String> args = new ArrayList<>(List.of("snapshot", "save", file.toString()));
        args.add("--endpoints=" + String.join(",", lines.etcdEndpoints()));
        if (!options.insecureEtcd()) {
            args.add("--cacert=" + lines.pki().resolve("etcd/ca.crt"));
            args.add("--cert=" + lines.pki().resolve(client + ".crt"));
            args.add("--key=" + lines.pki().resolve(client + ".key"));
        }
        try (Steps steps = new Steps(invocation)) {
            steps.begin("Fetching etcd's snapshot");
            Subprogram.run(
                    new EtcdctlProgram(InputStream.nullInputStream())::run, invocation, args);
        }
        return file;
    }

    private @Nullable Path keysFor(Backup backup) {
        Optional<Path> found = keys.find(keys.lastUsed(), backup.store());
        if (found.isPresent()) {
            return found.get();
        }
        invocation
                .err()
                .println(
                        "Warning: the keys in "
                                + keys.lastUsed()
                                + " don't decrypt all saved Secrets");
        return Files.isReadable(keys.lastUsed()) ? keys.lastUsed() : null;
    }

    /**
     * @param givenKeys null to find them
     */
    public void restore(Path source, @Nullable Path givenKeys) {
        if (runs && options.temporary()) {
            throw new UserException(
                    "a temporary control plane can't be restored; start one with `jarnetes up --temporary --from FILE`");
        }
        ControlClient up = runs ? ControlClient.of(dir, policy, invocation, "snapshot") : null;
        if (!runs && members().anyMatch(MemberData::isInUse)) {
            throw new UserException(
                    "members of etcd run on "
                            + dir
                            + " in processes of their own; stop them first");
        }
        List<Path> moved = DataDirectory.movedFolders(dir);
        try (Staging staging = Staging.begin(dir)) {
            long revision;
            Optional<Path> formerKeys = Optional.empty();
            try (SavedCluster saved = SavedCluster.open(source, invocation)) {
                Path needed = saved.keys(keys, givenKeys, "--encryption-provider-config FILE");
                String wrongKeys = saved.wrongKeys(keys, needed).orElse(null);
                if (wrongKeys != null && runs) {
                    throw new UserException(
                            wrongKeys + "; stop the control plane, restore, and " + WITHOUT_KEYS);
                } else if (wrongKeys != null) {
                    invocation.err().println("Warning: " + wrongKeys + "; " + WITHOUT_KEYS);
                }
                boolean others = needed != null && !EncryptionKeys.same(needed, keys.usual());
                revision = saved.stage(staging, dir, highestRevision(), others ? needed : null);
                saved.clearedAlarms().ifPresent(invocation.out()::println);
                if (others) {
                    formerKeys = keys.keepUsual();
                }
            }
            if (up != null) {
                invocation.out().println("restarting the control plane on the restored data");
                up.send(new Request.Restore(staging.name()));
            } else {
                try (DataDirectory _ = DataDirectory.open(dir)) {
                    new Swap(dir).run(staging.name());
                }
            }
            report(source, revision, formerKeys);
            for (Path folder : moved) {
                invocation
                        .out()
                        .println(folder + " is untouched, but etcd's manifest no longer names it");
            }
        }
    }

    private Stream<Path> members() {
        return lines.members().stream().map(CommandLines.Member::folder);
    }

    /** Members may be lost or broken, so earlier restores and snapshots count too. */
    private long highestRevision() {
        return Stream.of(
                        members()
                                .flatMap(member -> MemberData.read(member).stream())
                                .map(MemberData::revision),
                        new Swap(dir).replaced().stream().map(Swap::revision),
                        Copies.children(DataDirectory.snapshots(dir))
                                .filter(Files::isRegularFile)
                                .flatMap(file -> SnapshotFile.settings(file).stream())
                                .filter(saved -> saved.identity().equals(remembered.identity()))
                                .map(Settings::revision),
                        Stream.of(LastRestore.read(dir).revision(), runs ? servedRevision() : 0))
                .flatMap(revisions -> revisions)
                .reduce(0L, Math::max);
    }

    private long servedRevision() {
        // A member that doesn't tell counts as 0. The margin of a restore covers unknown writes.
        try (Observer observer = Observer.of(dir)) {
            return observer.each(observer.members(), ObservedMember::revision).stream()
                    .reduce(0L, Math::max);
        }
    }

    private static long size(Path replaced) {
        // The deepest files are etcd-N/member/wal/*.
        return Copies.below(replaced, 4).mapToLong(file -> file.toFile().length()).sum();
    }

    private void report(Path source, long revision, Optional<Path> formerKeys) {
        PrintStream out = invocation.out();
        String state = policy.expectsHealth() ? "is ready" : "has restarted";
        out.printf(
                "restored %s at revision %s; %s%n",
                source, revision, runs ? "the control plane " + state : "the next start uses it");
        new Swap(dir)
                .replaced().stream()
                        .filter(folder -> Swap.revision(folder) == revision)
                        .forEach(folder ->
                                out.printf(
                                        "the replaced data (%s) is in %s, and stays there until you delete it%n",
                                        Humanize.bytes(size(folder)), folder));
        formerKeys.ifPresent(file ->
                out.printf(
                        "%s now has the snapshot's keys; the former ones are in %s%n",
                        keys.usual(), file));
    }
}
