package io.jarnetes.inspect.backup;

import io.jarnetes.inspect.InspectException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What was found in a source. Things are named by the source and their path in it, with slashes, as
 * if archives were folders.
 */
final class Contents {
    private static final int NAMED = 10;

    /**
     * A snapshot, or a member's folder with {@code snap} and {@code wal}.
     *
     * @param wal a folder
     */
    record Found(String name, @Nullable Path database, @Nullable Path wal, boolean packed) {
        /** The data directory of a member, or that of {@code up}. */
        String root() {
            return name.replaceFirst("(/etcd-\\d+)?/member$", "");
        }
    }

    final Map<String, Found> members = new TreeMap<>();
    final List<Found> snapshots = new ArrayList<>();

    /** Encryption keys and settings. */
    final Map<String, Path> extras = new HashMap<>();

    /** The archives and entries that couldn't be read to their end. */
    final Map<String, RuntimeException> failures = new LinkedHashMap<>();

    private final String source;
    private @Nullable RuntimeException refusal;

    Contents(String source) {
        this.source = source;
    }

    /** Notes what to say if nothing is found. The first reason counts. */
    void refuse(RuntimeException reason) {
        if (refusal == null) {
            refusal = reason;
        }
    }

    /** The one snapshot, or the members of the one data directory, whatever else lies in that. */
    List<Found> chosen() {
        List<String> roots = members.values().stream().map(Found::root).distinct().toList();
        List<String> names =
                Stream.concat(roots.stream(), snapshots.stream().map(Found::name))
                        .filter(name ->
                                roots.stream().noneMatch(root -> name.startsWith(root + "/")))
                        .toList();
        if (names.size() > 1) {
            throw several(names);
        }
        if (names.isEmpty()) {
            refuse(
                    new InspectException(
                            source
                                    + " holds neither a snapshot of etcd nor a data directory with member/snap/db"));
            throw failures.values().stream().findFirst().orElse(Objects.requireNonNull(refusal));
        }
        return roots.isEmpty()
                ? snapshots
                : members.values().stream()
                        .filter(member -> names.contains(member.root()))
                        .toList();
    }

    private InspectException several(List<String> names) {
        return new InspectException(
                "%s holds %d backups; name one of them, unpacked if it shares an archive with others: %s%s"
                        .formatted(
                                source,
                                names.size(),
                                names.stream()
                                        .sorted()
                                        .limit(NAMED)
                                        .collect(Collectors.joining(", ")),
                                names.size() > NAMED ? ", ..." : ""));
    }

    /** The first failure of an archive around a find, or of an entry that belongs to it. */
    Optional<RuntimeException> failure(Found found) {
        return failures.entrySet().stream()
                .filter(each ->
                        (found.name() + "/").startsWith(each.getKey() + "/")
                                || each.getKey().startsWith(found.name() + "/")
                                || extras.containsKey(each.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /** A file that {@code snapshot save} has put beside the database. */
    @Nullable Path beside(Found found, String file) {
        String name = found.name().replaceFirst(Pattern.quote(BackupFile.DATABASE) + "$", file);
        return failures.containsKey(name) ? null : extras.get(name);
    }
}
