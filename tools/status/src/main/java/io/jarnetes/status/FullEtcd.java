package io.jarnetes.status;

import io.jarnetes.cluster.advice.Cures;
import io.jarnetes.cluster.advice.Finding;
import io.jarnetes.cluster.keys.KeyResource;
import io.jarnetes.cluster.text.Command;
import io.jarnetes.text.Humanize;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;

/**
 * Plans the repair of the alarm NOSPACE: a compaction, and a larger quota unless that is enough.
 */
final class FullEtcd {

    /** A larger database isn't scanned, because {@code up} and the console repeat the diagnosis. */
    private static final long MAX_SCAN_BYTES = 128 << 20;

    /** For each write, bbolt copies its last leaf, which may have this many large values. */
    private static final int COPIED_VALUES = 4;

    /** A quota needs this multiple of the data, for half-empty pages and for history. */
    private static final int MARGIN = 2;

    private static final long MEGABYTE = 1_000_000;

    private final Evidence seen;
    private final String member;
    private final long quota;
    private final long size;
    private final List<String> effects =
            new ArrayList<>(List.of("etcd refuses all writes except deletions"));
    private final List<Command> commands = new ArrayList<>();

    FullEtcd(Evidence seen, String member) {
        this.seen = seen;
        this.member = member;
        this.quota = seen.etcd().space(member).quotaBytes();
        this.size = seen.etcd().space(member).databaseBytes();
    }

    Finding finding() {
        if (quota > 0 && size * MARGIN <= quota) {
            return Kind.ETCD_NOSPACE.of(
                    "etcd still has the alarm NOSPACE, although its database has room now",
                    effects,
                    List.of(disarm()));
        }
        EtcdFacts.Content content =
                seen.etcd().content(member, quota > 0 && size <= MAX_SCAN_BYTES);
        effects.add(
                "%s`%s` shows what fills it, and you decide whether to delete anything"
                        .formatted(largestType(content), seen.prompt().jarnetes("registry", "du")));
        LongSummaryStatistics sizes =
                content.bytesByKey().values().stream()
                        .mapToLong(Integer::longValue)
                        .summaryStatistics();
        // Without a scan, everything may be current data.
        long needed =
                sizes.getCount() == 0 ? size : sizes.getSum() + COPIED_VALUES * sizes.getMax();
        long larger =
                Math.ceilDiv(Math.max(needed, Math.max(size, quota)), MEGABYTE) * MEGABYTE * MARGIN;
        FlagChange change =
                new FlagChange(
                        seen.cluster(), "etcd", "quota-backend-bytes", String.valueOf(larger));
        if (quota > 0 && needsHistory()) {
            effects.add(
                    "a compaction would drop the last good value of an overwritten object, so "
                            + change.sentence());
            raiseQuota(change);
        } else if (quota > 0 && needed * MARGIN > quota) {
            effects.add("a compaction may not make enough room, so " + change.sentence());
            // Without a restart, a compaction that can't help would be advised again and again.
            boolean mayHelp =
                    !content.compacted()
                            && content.error().isEmpty()
                            && (sizes.getCount() == 0 || needed <= quota);
            if (mayHelp || !change.commands().isEmpty()) {
                shrink(content);
            }
            raiseQuota(change);
        } else {
            shrink(content);
            commands.add(disarm());
        }
        String usage =
                ": its database takes %s, and the quota is %s"
                        .formatted(Humanize.bytes(size), Humanize.bytes(quota));
        return Kind.ETCD_NOSPACE.of(
                "etcd has the alarm NOSPACE" + (quota == 0 ? "" : usage), effects, commands);
    }

    private static Command disarm() {
        return Command.etcdctl("alarm", "disarm");
    }

    private void shrink(EtcdFacts.Content content) {
        if (!content.error().isEmpty()) {
            effects.add("its keys can't be read: " + content.error());
        } else if (!content.compacted()) {
            effects.add(
                    "the compaction erases etcd's history, so the commands first save it in a snapshot");
            commands.add(Command.jarnetes("snapshot", "save"));
            commands.add(
                    patient(
                            Command.etcdctl(
                                    "compact",
                                    String.valueOf(seen.etcd().revision(member)),
                                    "--physical")));
        }
        commands.add(patient(Command.etcdctl("defrag")));
    }

    /** etcdctl's five seconds are too short for a large database. */
    private Command patient(Command command) {
        return size > MAX_SCAN_BYTES ? command.with("--command-timeout=10m") : command;
    }

    private boolean needsHistory() {
        return seen.api().answers()
                && seen.api().unreadable().stream()
                        .flatMap(value -> seen.etcd().overwritten(value.key()).stream())
                        .anyMatch(value -> value.goodRevision() > 0);
    }

    private void raiseQuota(FlagChange change) {
        if (!change.commands().isEmpty()) {
            // A start fails with the alarm, and any write would raise it again before the stop.
            commands.add(Cures.stopApiServer());
            commands.add(disarm());
            commands.addAll(change.commands());
        } else if (commands.isEmpty()) {
            effects.add(
                    "after that, `%s` prints how to clear the alarm"
                            .formatted(seen.prompt().jarnetes("status")));
        } else {
            commands.add(disarm());
        }
    }

    /** The beginning of a sentence; empty without a scan. */
    private String largestType(EtcdFacts.Content content) {
        String root = seen.etcd().prefix() + "/";
        Map<String, Long> bytes = new TreeMap<>();
        content.bytesByKey()
                .forEach((key, each) -> bytes.merge(type(root, key), each.longValue(), Long::sum));
        return bytes.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(most ->
                        "the largest part of its current data is %s, with %s; "
                                .formatted(most.getKey(), Humanize.bytes(most.getValue())))
                .orElse("");
    }

    private static String type(String root, String key) {
        if (!key.startsWith(root)) {
            return "the keys outside " + root;
        }
        String path = key.substring(root.length());
        return KeyResource.custom(path)
                .map(type -> type.plural() + "." + type.group())
                .orElse(path.split("/", 2)[0]);
    }
}
