package io.jarnetes.status;

import io.jarnetes.cluster.advice.Finding;
import io.jarnetes.cluster.text.Command;
import io.jarnetes.cluster.text.Command.Program;
import io.jarnetes.etcd.ctl.text.Humanize;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Plans the repair of the alarm NOSPACE: a compaction, and deletions if that isn't enough. */
final class FullEtcd {

    /** A larger database isn't scanned, because {@code up} and the console repeat the diagnosis. */
    private static final long MAX_SCAN_BYTES = 128 << 20;

    private static final int MAX_DELETIONS = 20;

    private final Evidence seen;
    private final String member;
    private final List<String> effects =
            new ArrayList<>(List.of("etcd refuses all writes except deletions"));
    private final List<Command> commands = new ArrayList<>();

    FullEtcd(Evidence seen, String member) {
        this.seen = seen;
        this.member = member;
    }

    Finding finding() {
        long quota = seen.etcd().space(member).quotaBytes();
        long size = seen.etcd().space(member).databaseBytes();
        boolean full = quota == 0 || size > quota / 2;
        if (full) {
            compact(seen.etcd().content(member, quota > 0 && size <= MAX_SCAN_BYTES), quota);
            commands.add(Command.etcdctl("defrag"));
            effects.add(
                    "`%s` shows what fills it; `up --etcd-arg quota-backend-bytes=N` sets another quota"
                            .formatted(seen.prompt().jarnetes("registry", "du")));
        }
        commands.add(Command.etcdctl("alarm", "disarm"));
        String usage =
                ": its database takes %s, and the quota is %s"
                        .formatted(Humanize.bytes(size), Humanize.bytes(quota));
        return Kind.ETCD_NOSPACE.of(
                full
                        ? "etcd has the alarm NOSPACE" + (quota == 0 ? "" : usage)
                        : "etcd still has the alarm NOSPACE, although its database has room now",
                effects,
                commands);
    }

    private void compact(EtcdFacts.Content content, long quota) {
        if (!content.error().isEmpty()) {
            effects.add("its keys can't be read: " + content.error());
            return;
        }
        int deletions = delete(content.bytesByKey(), quota);
        // Each deletion makes one revision.
        String revision = String.valueOf(seen.etcd().revision(member) + deletions);
        if (deletions > 0) {
            commands.add(new Command(Program.COMPACT, List.of(revision)));
        } else if (!content.compacted()) {
            commands.add(Command.etcdctl("compact", revision, "--physical"));
        }
    }

    /** Returns the number of commands that delete keys. */
    private int delete(Map<String, Integer> sizes, long quota) {
        LargeKeys keys = new LargeKeys();
        sizes.forEach(keys::add);
        List<List<String>> ranges = keys.toDelete(quota, MAX_DELETIONS);
        if (!ranges.isEmpty()) {
            effects.add(
                    "compacting isn't enough, so the commands below save a snapshot, and delete the largest keys");
            commands.add(Command.jarnetes("snapshot", "save"));
        }
        for (List<String> range : ranges) {
            commands.add(Command.etcdctl("del").with(range.toArray(String[]::new)));
            if (range.size() > 1) {
                effects.add("that deletes " + keys.describe(range));
            }
        }
        return ranges.size();
    }
}
