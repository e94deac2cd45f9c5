package io.jarnetes.challenges.goals;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.apiserver.server.storage.encryption.Encryption;
import io.jarnetes.apiserver.server.storage.encryption.Transformer;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.challenges.format.Entry;
import io.jarnetes.cluster.keys.UnreadableValues;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.etcd.access.reader.MemberReader.Stored;
import io.jarnetes.kubemodel.Trees;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The checks of encryption at rest. */
final class EncryptionChecks {

    private static final String SUBJECT = "encryption key ";

    private EncryptionChecks() {}

    static Rule encrypted(Entry entry) {
        entry.keys("prefix", "key");
        String prefix = entry.get("prefix").matching("/.+", "a prefix, such as /registry/secrets/");
        Optional<String> name = entry.find("key").map(Entry::text);
        return cluster ->
                cluster.requireAll(
                        List.of(
                                _ -> EtcdMember.requireQuorum(cluster),
                                _ -> requireEncrypted(cluster, prefix, name)));
    }

    private static void requireEncrypted(Inspection cluster, String prefix, Optional<String> name) {
        Path file = fileInEffect(cluster).orElseThrow(Shortfall.NO_ENCRYPTION::found);
        String root = cluster.observer.etcdPrefix() + "/";
        try (Encryption encryption = Encryption.read(file)) {
            Consumer<Stored> check =
                    stored -> {
                        Optional<Transformer> by =
                                UnreadableValues.transformer(encryption, root, stored.name());
                        Shortfall.NOT_ENCRYPTED.failUnless(
                                by.isPresent() && hasWritingKey(by.get(), stored, name), prefix);
                    };
            long count = EtcdMember.requireQuorum(cluster).read(etcd -> etcd.scan(prefix, check));
            if (count == 0) {
                throw Shortfall.NO_VALUES.unknown(prefix);
            }
        } catch (IOException e) {
            throw Shortfall.OUTDATED.unknown(Inspection.API_SERVER);
        }
    }

    /** Whether a value is encrypted with the key that new writes get, which has this name. */
    private static boolean hasWritingKey(Transformer by, Stored stored, Optional<String> name) {
        StoredValues.Encoding encoding = StoredValues.encoding(stored.value());
        try {
            return encoding.encrypted()
                    && name.map(encoding.keyName()::equals).orElse(true)
                    && !by.fromStorage(stored.value(), stored.name()).stale();
        } catch (StorageException e) {
            return false;
        }
    }

    /** Compares secrets and not names: renaming a key doesn't retire it. */
    static Rule keys(Entry entry, Checks checks) {
        Entry name = entry.keys("without").get("without");
        String subject = SUBJECT + name.text();
        checks.afterSetup(baseline -> {
            baseline.recordEncryptionKeys();
            if (!baseline.has(subject)) {
                throw name.mistake("the set-up has no encryption key of this name");
            }
        });
        return cluster -> {
            Path file = fileInEffect(cluster).orElseThrow(Shortfall.NO_ENCRYPTION::unknown);
            Shortfall.OLD_KEY.failUnless(
                    secrets(file).stream()
                            .noneMatch(key -> cluster.baseline.matches(subject, key.getValue())));
        };
    }

    /** The configuration that the manifest names. Fails unless the API server has loaded it. */
    static Optional<Path> fileInEffect(Inspection cluster) {
        String metrics = cluster.getWithoutEtcd("/metrics").text();
        RunningCheck.requireManifest(cluster, Inspection.API_SERVER);
        Optional<Path> file = cluster.manifests.path(Inspection.API_SERVER, Manifests.ENCRYPTION);
        if (file.isPresent() && !metrics.contains("hash=\"sha256:" + Launch.digest(file.get()))) {
            throw Shortfall.OUTDATED.unknown(Inspection.API_SERVER);
        }
        return file;
    }

    /** Each key's subject in the baseline, with its secret; none if the file is invalid. */
    static List<Map.Entry<String, String>> secrets(Path file) {
        try {
            return Yaml.read(Launch.content(file)).tree().findParents("secret").stream()
                    .map(key ->
                            Map.entry(
                                    SUBJECT + Trees.text(key, "name"),
                                    Trees.text(key, "secret").strip()))
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }
}
