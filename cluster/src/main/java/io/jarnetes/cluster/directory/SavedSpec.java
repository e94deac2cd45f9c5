package io.jarnetes.cluster.directory;

import io.jarnetes.cluster.manifests.Manifest;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.text.RecordJson;
import io.jarnetes.cluster.text.UserException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/**
 * The content of {@code jarnetes.json}. Paths in the data directory are relative to it, and all
 * others are absolute, because the next reader may have another current folder or mount point.
 *
 * @param spec what the last start was asked to do
 * @param ports those that it took
 * @param keptArgs the components' flags at the last start that became ready
 * @param formerKeys the user's own EncryptionConfigurations at earlier starts, newest first
 * @param unfinished null once the first start has finished
 */
record SavedSpec(
        ClusterSpec.Draft spec,
        Ports ports,
        Origin origin,
        Map<String, List<String>> keptArgs,
        List<String> formerKeys,
        @Nullable FirstStart unfinished) {

    /**
     * What the first start has decided for good.
     *
     * @param identity the holder of the leader leases. A restart keeps it to renew its own leases
     * @param peerPorts one for each member that the cluster began with
     * @param nodes the number of simulated nodes for a start without that flag
     * @param etcdPrefix of a saved cluster whose objects aren't in the usual place; otherwise empty
     */
    record Origin(String identity, List<Integer> peerPorts, int nodes, String etcdPrefix) {}

    /** A directory in which no cluster was started. */
    static SavedSpec blank() {
        ClusterSpec.Draft usual = new ClusterSpec.Draft();
        return new SavedSpec(
                usual,
                Ports.NONE,
                new Origin("", List.of(), usual.nodes, ""),
                Map.of(),
                List.of(),
                null);
    }

    SavedSpec with(Ports ports, Origin origin) {
        return new SavedSpec(spec, ports, origin, keptArgs, formerKeys, unfinished);
    }

    /** A start that has become ready replaces the kept flags of the components that it runs. */
    SavedSpec finished(boolean ready) {
        Map<String, List<String>> kept = new TreeMap<>(keptArgs);
        if (ready) {
            kept.keySet().removeIf(spec.components::runs);
            kept.putAll(spec.components.args());
            kept.values().removeIf(List::isEmpty);
        }
        return new SavedSpec(spec, ports, origin, kept, formerKeys, null);
    }

    static SavedSpec read(Path file) {
        try {
            SavedSpec saved =
                    RecordJson.MAPPER.readValue(Files.readAllBytes(file), SavedSpec.class);
            if (saved == null) {
                throw new IOException("it is empty");
            }
            return saved;
        } catch (IOException e) {
            throw UserException.because(file + " can't be read", e);
        } catch (JacksonException e) {
            int line = e.getLocation() == null ? 1 : Math.max(1, e.getLocation().getLineNr());
            throw new UserException(
                    "%s is damaged in line %d: correct it there".formatted(file, line), e);
        }
    }

    void write(Path file) {
        byte[] json = RecordJson.MAPPER.writeValueAsBytes(this);
        try {
            if (spec.temporary) {
                PrivateFile.write(file, json);
            } else {
                PrivateFile.writeDurably(file, json);
            }
        } catch (IOException e) {
            throw DataDirectory.unwritable(e);
        }
    }

    /** The saved form of a path that is given in this process. */
    static String portable(Path dir, Path given) {
        Path file = given.toAbsolutePath().normalize();
        return file.startsWith(dir) && !file.equals(dir)
                ? dir.relativize(file).toString().replace(File.separatorChar, '/')
                : file.toString();
    }

    /** Replaces the path in each flag that names a file. */
    static Map<String, List<String>> withPaths(
            Map<String, List<String>> args, UnaryOperator<String> change) {
        Map<String, List<String>> changed = new TreeMap<>();
        args.forEach((program, words) ->
                changed.put(program, words.stream().map(word -> withPath(word, change)).toList()));
        return changed;
    }

    private static String withPath(String word, UnaryOperator<String> change) {
        String[] parts = word.split("=", 2);
        return parts.length == 2
                        && Manifest.namesFile(
                                "--" + parts[0].replaceAll("^-+|\\+$", "") + "=" + parts[1])
                ? parts[0] + "=" + change.apply(parts[1])
                : word;
    }
}
