package io.jarnetes.cluster.keys;

import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.directory.DirectoryLock;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.directory.PrivateFile;
import io.jarnetes.cluster.directory.Prompt;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.observe.Observer;
import io.jarnetes.cluster.text.UserException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Implements {@code pki repair}: it repairs first the files, then the encrypted objects in etcd.
 */
public final class KeyRepair {

    private final Path dir;
    private final Policy policy;
    private final ClusterPki cluster;
    private final EncryptionFiles files;
    private final Consumer<String> out;
    private boolean changed;

    public KeyRepair(Path dir, Policy policy, Consumer<String> out) {
        if (!Remembered.read(dir).exists()) {
            throw new UserException(
                    dir + " isn't a data directory of `up`; name one with --data-dir");
        }
        this.dir = dir;
        this.policy = policy;
        this.cluster = ClusterPki.ofLastStart(dir);
        this.files = EncryptionFiles.of(dir);
        this.out = out;
    }

    /**
     * @param deleteLost whether to delete the objects that no known key decrypts
     */
    public void run(boolean deleteLost) {
        boolean running = DirectoryLock.isHeld(dir);
        if (deleteLost && !running) {
            throw new UserException("--delete-unreadable needs etcd: start `jarnetes up` first");
        }
        cluster.repair(this::report);
        files.repairUsual(cluster.directory(), this::report);
        boolean readable = !running || repairValues(deleteLost);
        if (!changed) {
            out.accept("nothing was changed");
        } else if (running) {
            if (!readable) {
                out.accept(
                        "if an encryption key was lost, only the running API server can still read its Secrets: save them before any restart");
            }
            out.accept("to apply this, run `" + Prompt.of(dir).jarnetes("member", "restart") + "`");
        }
    }

    private void report(String line) {
        changed = true;
        out.accept(line);
    }

    /** Returns whether the key files are known to decrypt everything that etcd now holds. */
    private boolean repairValues(boolean deleteLost) {
        List<UnreadableValues.Item> all = List.of();
        try (Observer observer = Observer.of(dir);
                UnreadableValues values = new UnreadableValues(observer, files)) {
            if (deleteLost) {
                values.awaitEtcd();
            }
            all = values.find();
            rewrite(values, all.stream().filter(item -> !item.isLost()).toList());
            List<UnreadableValues.Item> lost =
                    all.stream().filter(UnreadableValues.Item::isLost).toList();
            if (!lost.isEmpty() && deleteLost) {
                delete(values, lost);
            } else if (!lost.isEmpty()) {
                out.accept(
                        "no known key decrypts "
                                + UnreadableValues.describe(lost)
                                + "; "
                                + policy.cure("`jarnetes status` says what you can do"));
            }
            return lost.isEmpty() || deleteLost;
        } catch (IOException e) {
            if (deleteLost || !all.isEmpty()) {
                throw UserException.because("the encrypted objects can't be repaired", e);
            }
            // etcd may need a restart with the repaired certificates first.
            out.accept("the Secrets weren't checked: " + Sentence.of(e));
            return false;
        }
    }

    private void rewrite(UnreadableValues values, List<UnreadableValues.Item> items)
            throws IOException {
        if (items.isEmpty()) {
            return;
        }
        // Back up the keys before any object depends on them.
        files.keepUsual();
        for (UnreadableValues.Item item : items) {
            values.resolve(item);
        }
        report(
                "rewrote "
                        + UnreadableValues.describe(items)
                        + " with the configuration "
                        + files.inUse());
    }

    private void delete(UnreadableValues values, List<UnreadableValues.Item> lost)
            throws IOException {
        Path kept =
                cluster.lines().pki().resolve("unreadable-" + System.currentTimeMillis() + ".txt");
        PrivateFile.write(
                kept,
                lost.stream()
                        .map(item ->
                                item.key()
                                        + " "
                                        + Base64.getEncoder().encodeToString(item.stored().value())
                                        + "\n")
                        .collect(Collectors.joining()));
        for (UnreadableValues.Item item : lost) {
            values.resolve(item);
            report("deleted " + item.key());
        }
        report("the encrypted values are kept in " + kept);
    }
}
