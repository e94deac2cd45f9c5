package io.jarnetes.backup.salvage;

import io.jarnetes.backup.InspectException;
import io.jarnetes.backup.salvage.Provenance.Doubt;
import io.jarnetes.backup.salvage.Provenance.Origin;
import io.jarnetes.backup.salvage.Rows.Mark;
import io.jarnetes.etcd.storage.disk.DiskException;
import io.jarnetes.etcd.storage.wal.LoggedRequest.Alarm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The stages of a salvage: read the files, replay the WALs, merge, and report.
 *
 * <p>Of several members, a whole database comes before a damaged one, and then the one that has
 * applied most. The others add values, and all WALs are merged. A member is left out if its WAL has
 * another cluster ID or other committed entries than most, or begins with a restore and shares no
 * entry with theirs.
 */
final class Salvage {
    /**
     * @param leases the TTL of each lease, by lease ID
     */
    record Findings(
            Rows rows,
            Timeline timeline,
            Database db,
            Map<Long, Long> leases,
            List<String> alarms,
            Report report) {}

    private final MappedFiles files;
    private final Progress progress;
    private final Rows rows;
    private final List<Database> databases = new ArrayList<>();
    private final List<MemberLog> logs = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private final Ranges lost = new Ranges();
    private final Ranges lostOrCompacted = new Ranges();

    Salvage(MappedFiles files, Progress progress) {
        this.files = files;
        this.progress = progress;
        this.rows = new Rows(files);
    }

    /** Reads the members whose WALs agree with most others, or else with the longest one. */
    private void read(List<SalvagedStore.Member> members) {
        Map<SalvagedStore.Member, MemberLog> all = new LinkedHashMap<>();
        for (SalvagedStore.Member member : members) {
            readIfThere(
                    member.wal(),
                    path -> all.put(member, MemberLog.read(path, files, progress, notes)));
        }
        MemberLog chosen =
                all.values().stream()
                        .filter(log -> log.size() > 0)
                        .max(
                                Comparator.<MemberLog>comparingLong(log ->
                                                all.values().stream()
                                                        .filter(log::agreesWith)
                                                        .count())
                                        .thenComparingLong(MemberLog::commit))
                        .orElse(null);
        for (SalvagedStore.Member member : members) {
            MemberLog log = all.get(member);
            if (log == null) {
                readDatabase(member);
            } else if (chosen == null || chosen.equals(log) || chosen.agreesWith(log)) {
                logs.add(log);
                readDatabase(member);
            } else {
                notes.add(
                        "The member with the WAL %s was left out, because it may be from another cluster or restore. Salvage it by itself."
                                .formatted(member.wal()));
            }
        }
    }

    private void readDatabase(SalvagedStore.Member member) {
        readIfThere(
                member.database(),
                path -> {
                    DatabaseScan scan =
                            new DatabaseScan(path, files.map(path).bytes(), rows, progress);
                    databases.add(scan.read(member.checksumWrong(), notes));
                });
    }

    private void readIfThere(@Nullable Path path, Consumer<Path> reader) {
        try {
            if (path != null && !Files.notExists(path)) {
                reader.accept(path);
            }
        } catch (DiskException e) {
            failures.add(String.valueOf(e.getMessage()));
            notes.add("A file was left out: " + e.getMessage() + ".");
        }
    }

    Findings run(List<SalvagedStore.Member> members) {
        read(members);
        Database db = chooseDatabase();
        logs.forEach(log -> databases.forEach(log::confirm));
        progress.begin("Sorting the keys");
        ClusterLog log = new ClusterLog(logs, db, files, rows, progress);
        rows.numberKeys(progress);
        Map<Long, Long> leases = db.leases;
        Set<Alarm> alarms = db.alarms;
        if (log.entries() > 0) {
            Placement placement = new Placement(log, rows, db, progress);
            Replay replay = placement.place(notes);
            placement.correct(lost);
            placement.correct(lostOrCompacted);
            leases = replay.leases;
            alarms = replay.refusals.alarms();
        }
        noteGaps(log);
        progress.begin("Putting the history together");
        Timeline timeline = new Timeline(rows, db, lost, lostOrCompacted, progress);
        List<String> names =
                alarms.stream()
                        .map(alarm -> alarm.corrupt() ? "CORRUPT" : "NOSPACE")
                        .distinct()
                        .sorted()
                        .toList();
        return new Findings(rows, timeline, db, leases, names, report(timeline, db, log.entries()));
    }

    /** One database decides what exists. The others only add values. */
    private Database chooseDatabase() {
        Database db =
                databases.stream()
                        .max(
                                Comparator.comparing(Database::whole)
                                        .thenComparingLong(each -> each.appliedIndex))
                        .orElseGet(Database::new);
        IntStream.range(db.firstRow, db.endRow).forEach(row -> rows.mark(row, Mark.IN_TREE, true));
        lost.addAll(db.lost);
        boolean newerPages =
                IntStream.range(1, rows.pagesEnd())
                        .anyMatch(row -> rows.revision(row) > db.revision);
        if (!db.newest
                || (newerPages && !databases.stream().allMatch(Database::whole))
                || logs.stream().anyMatch(log -> log.size() == 0 && log.endsInDamage())) {
            lost.add(db.revision + 1, Ranges.END);
        }
        lostOrCompacted.addAll(lost);
        lostOrCompacted.add(0, db.compacted);
        return db;
    }

    private void noteGaps(ClusterLog log) {
        long missing =
                IntStream.range(1, log.size())
                        .dropWhile(log::isGap)
                        .filter(log::isGap)
                        .mapToLong(log::width)
                        .sum();
        if (missing > 0) {
            notes.add("The WAL lacks %d of its entries.".formatted(missing));
        }
        if (log.endsInDamage()) {
            notes.add("The end of the WAL is damaged or missing.");
        }
    }

    private void noteDoubts(Timeline timeline, Map<Doubt, Long> doubts) {
        if (timeline.corrected > 0) {
            notes.add(
                    "The database is damaged: it differs from the WAL in %d of its values. The WAL's are shown, but older values may be changed too."
                            .formatted(timeline.corrected));
        }
        doubts.forEach((doubt, count) ->
                notes.add(
                        "Values marked \"uncertain, because %s\": %d."
                                .formatted(doubt.text(), count)));
    }

    private Report report(Timeline timeline, Database db, long entries) {
        Map<Origin, Long> values = new EnumMap<>(Origin.class);
        Map<Doubt, Long> doubts = new EnumMap<>(Doubt.class);
        timeline.values()
                .forEach(row -> {
                    values.merge(rows.origin(row), 1L, Long::sum);
                    Doubt doubt = rows.doubt(row);
                    if (doubt != null) {
                        doubts.merge(doubt, 1L, Long::sum);
                    }
                });
        noteDoubts(timeline, doubts);
        if (values.isEmpty() && !db.whole()) {
            throw new InspectException(
                    "nothing can be salvaged: "
                            + (failures.isEmpty()
                                    ? "no page or WAL entry with a value of etcd was found"
                                    : failures.getFirst()));
        }
        return new Report(
                Collections.unmodifiableMap(values),
                doubts.values().stream().mapToLong(Long::longValue).sum(),
                databases.stream().mapToLong(each -> each.pages).sum(),
                databases.stream().mapToLong(each -> each.unreadablePages).sum(),
                entries,
                logs.stream().mapToLong(MemberLog::unreadableBytes).sum(),
                timeline.holes(db, lost),
                db.compacted,
                notes.stream().distinct().toList());
    }
}
