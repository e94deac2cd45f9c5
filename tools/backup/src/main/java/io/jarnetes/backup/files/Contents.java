package io.jarnetes.backup.files;

import io.jarnetes.backup.InspectException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    private static final int REFUSAL_LIMIT = 1000;

    /**
     * A snapshot, or a member's folder with {@code snap} and {@code wal}.
     *
     * @param wal a folder
     */
    record Found(String name, @Nullable Path database, @Nullable Path wal, boolean packed) {
        /** The data directory of a member, or that of {@code up}, which has etcd-1 to etcd-99. */
        String root() {
            return name.replaceFirst("(/etcd-[1-9]\\d?)?/member$", "");
        }

        /** Whether the name is that of this find, of a part of it, or of an archive around it. */
        boolean overlaps(String other) {
            return (name + "/").startsWith(other + "/") || other.startsWith(name + "/");
        }
    }

    final Map<String, Found> members = new TreeMap<>();
    final List<Found> snapshots = new ArrayList<>();

    /** Files that may be databases with a destroyed beginning. They count if nothing else does. */
    final List<Found> unrecognised = new ArrayList<>();

    /** Encryption keys and settings. */
    final Map<String, Path> extras = new HashMap<>();

    /** The files, folders and entries that couldn't be read to their end. */
    final Map<String, RuntimeException> failures = new LinkedHashMap<>();

    private final String source;
    private final Map<String, RuntimeException> refusals = new LinkedHashMap<>();

    /** The refusals of files that can't be a newer backup, and so deserve no warning. */
    private final Set<RuntimeException> harmless = new HashSet<>();

    Contents(String source) {
        this.source = source;
    }

    /** Notes why a file that may be a backup isn't read. */
    void refuse(String name, RuntimeException reason) {
        if (refusals.size() < REFUSAL_LIMIT) {
            refusals.putIfAbsent(name, reason);
        }
    }

    void refuse(String name, FileKind kind, @Nullable Path file) {
        var reason = new InspectException(name + " " + Advice.naming(file, kind.refusal));
        if (kind == FileKind.RAFT_SNAPSHOT
                && !refusals.containsKey(name)
                && refusals.size() < REFUSAL_LIMIT) {
            harmless.add(reason);
        }
        refuse(name, reason);
    }

    private Stream<Map.Entry<String, RuntimeException>> unread() {
        return Stream.concat(failures.entrySet().stream(), refusals.entrySet().stream());
    }

    /** Why other files than the chosen ones weren't read. Any of them may be a newer backup. */
    List<String> skipped(List<Found> chosen) {
        List<String> all =
                unread().filter(each ->
                                chosen.stream().noneMatch(found -> found.overlaps(each.getKey())))
                        .filter(each -> !harmless.contains(each.getValue()))
                        .map(each -> String.valueOf(each.getValue().getMessage()))
                        .toList();
        return all.size() <= NAMED
                ? all
                : Stream.concat(
                                all.stream().limit(NAMED),
                                Stream.of("and " + (all.size() - NAMED) + " more"))
                        .toList();
    }

    /** The one snapshot, or the members of the one data directory, whatever else lies in that. */
    List<Found> chosen() {
        if (members.isEmpty() && snapshots.isEmpty()) {
            snapshots.addAll(unrecognised);
        }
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
            throw unread().map(Map.Entry::getValue)
                    .findFirst()
                    .orElseGet(() ->
                            new InspectException(
                                    source
                                            + " holds neither a snapshot of etcd nor a data directory with member/snap/db"));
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
                .filter(each -> found.overlaps(each.getKey()) || extras.containsKey(each.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /** A file that {@code snapshot save} has put beside the database. */
    @Nullable Path beside(Found found, String file) {
        String name = found.name().replaceFirst(Pattern.quote(BackupFile.DATABASE) + "$", file);
        return failures.containsKey(name) ? null : extras.get(name);
    }
}
