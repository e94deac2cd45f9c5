package io.jarnetes.backup.snapshot;

import io.jarnetes.backup.files.BackupFile;
import io.jarnetes.cluster.spec.ClusterSpec;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Properties;

/**
 * What a saved cluster says about itself. It has no flags and no paths, because the file may come
 * from somebody else.
 *
 * @param workers whether it has real workers
 * @param identity the holder of its leader leases, which a copy needn't wait for if it has the same
 */
public record Settings(
        Instant saved, long revision, int members, int nodes, boolean workers, String identity) {

    static final String ENTRY = BackupFile.SETTINGS;

    private static final int LIMIT_BYTES = 64 << 10;

    String text() {
        return "saved=%s\nrevision=%s\nmembers=%s\nnodes=%s\nworkers=%s\nlease-identity=%s\n"
                .formatted(saved, revision, members, nodes, workers, identity);
    }

    static Settings read(InputStream in) throws IOException {
        Properties values = new Properties();
        try {
            values.load(new ByteArrayInputStream(in.readNBytes(LIMIT_BYTES)));
            String identity = values.getProperty("lease-identity", "");
            Settings settings =
                    new Settings(
                            Instant.parse(values.getProperty("saved", "")),
                            Long.parseLong(values.getProperty("revision", "")),
                            Integer.parseInt(values.getProperty("members", "")),
                            Integer.parseInt(values.getProperty("nodes", "")),
                            Boolean.parseBoolean(values.getProperty("workers")),
                            identity.matches("[\\w.-]{1,300}") ? identity : "");
            if (settings.members < 1
                    || settings.members > ClusterSpec.MOST_MEMBERS
                    || settings.nodes < 0) {
                throw new IOException(ENTRY + " has an impossible number of members or nodes");
            }
            return settings;
        } catch (IllegalArgumentException | DateTimeParseException e) {
            throw new IOException(ENTRY + " has an invalid value", e);
        }
    }
}
