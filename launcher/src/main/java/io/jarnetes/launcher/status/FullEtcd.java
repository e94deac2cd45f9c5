package io.jarnetes.launcher.status;

import io.jarnetes.etcd.ctl.client.ClientException;
import io.jarnetes.etcd.ctl.client.StoreProbe;
import io.jarnetes.etcd.ctl.text.Humanize;
import io.jarnetes.launcher.advice.Cures;
import io.jarnetes.launcher.advice.Finding;
import io.jarnetes.launcher.network.Answer;
import io.jarnetes.launcher.observe.MemberAnswers;
import io.jarnetes.launcher.text.ShellSyntax;
import io.jarnetes.os.UserShell;
import io.jarnetes.text.pem.TlsException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Plans the repair of the alarm NOSPACE: a compaction, and deletions if that isn't enough. */
final class FullEtcd {

    /** A larger database isn't scanned, because {@code up} and the console repeat the diagnosis. */
    private static final long MAX_SCAN_BYTES = 128 << 20;

    private static final int MAX_DELETIONS = 20;

    private final Evidence seen;
    private final MemberAnswers member;
    private final List<String> effects =
            new ArrayList<>(List.of("etcd refuses all writes except deletions"));
    private final List<String> commands = new ArrayList<>();

    FullEtcd(Evidence seen, MemberAnswers member) {
        this.seen = seen;
        this.member = member;
    }

    Finding finding() {
        Cures cures = seen.cures();
        Answer metrics = Objects.requireNonNull(member.probe()).ask("/metrics");
        long quota = MemberAnswers.metric(metrics, "etcd_server_quota_backend_bytes");
        long size = MemberAnswers.metric(metrics, "etcd_mvcc_db_total_size_in_bytes");
        // The quota is 0 if the member was too slow to send its metrics.
        boolean full = quota == 0 || size > quota / 2;
        if (full) {
            try (StoreProbe etcd = seen.survey().connect(member)) {
                compact(etcd, quota > 0 && size <= MAX_SCAN_BYTES ? delete(etcd, quota) : 0);
            } catch (ClientException | TlsException e) {
                effects.add("its keys can't be read: " + e.getMessage());
            }
            commands.add(cures.etcdctl("defrag"));
            effects.add(
                    "`%s` shows what fills it; `up --etcd-arg quota-backend-bytes=N` sets another quota"
                            .formatted(cures.jarnetes("registry", "du")));
        }
        commands.add(cures.etcdctl("alarm", "disarm"));
        String usage =
                ": its database takes %s, and the quota is %s"
                        .formatted(Humanize.bytes(size), Humanize.bytes(quota));
        return new Finding(
                "etcd-nospace",
                full
                        ? "etcd has the alarm NOSPACE" + (quota == 0 ? "" : usage)
                        : "etcd still has the alarm NOSPACE, although its database has room now",
                effects,
                commands);
    }

    /**
     * Each deletion makes one revision, but so does a lease that expires before the commands are
     * typed. A shell that has sed therefore reads the revision itself.
     */
    private void compact(StoreProbe etcd, int deletions) {
        long revision = etcd.revision();
        UserShell shell = ShellSyntax.current().shell();
        if (deletions > 0 && (shell == UserShell.SH || shell == UserShell.FISH)) {
            commands.add(
                    "%s \"$(%s | sed -n 's/^.Revision. : //p')\""
                            .formatted(
                                    seen.cures().etcdctl("compact", "--physical"),
                                    seen.cures().etcdctl("get", "any", "-w", "fields")));
        } else if (deletions > 0 || etcd.canCompact(revision)) {
            commands.add(
                    seen.cures()
                            .etcdctl(
                                    "compact", String.valueOf(revision + deletions), "--physical"));
        }
    }

    /** Returns the number of commands that delete keys. */
    private int delete(StoreProbe etcd, long quota) {
        LargeKeys keys = new LargeKeys();
        etcd.sizes(keys::add);
        List<List<String>> ranges = keys.toDelete(quota, MAX_DELETIONS);
        if (!ranges.isEmpty()) {
            effects.add(
                    "compacting isn't enough, so the commands below save a snapshot, and delete the largest keys");
            commands.add(seen.cures().jarnetes("snapshot", "save"));
        }
        for (List<String> range : ranges) {
            commands.add(seen.cures().delete(range));
            if (range.size() > 1) {
                effects.add("that deletes " + keys.describe(range));
            }
        }
        return ranges.size();
    }
}
