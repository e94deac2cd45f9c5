package io.jarnetes.launcher.status;

import io.jarnetes.etcd.ctl.client.ClientException;
import io.jarnetes.etcd.ctl.client.StoreProbe;
import io.jarnetes.etcd.ctl.text.Humanize;
import io.jarnetes.launcher.cluster.MemberAnswers;
import io.jarnetes.launcher.network.Answer;
import io.jarnetes.launcher.text.ShellSyntax;
import io.jarnetes.os.UserShell;
import io.jarnetes.text.pem.TlsException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Works out what must go before the alarm NOSPACE can be disarmed: only history, or keys too. */
final class FullEtcd {

    /** A larger database isn't read, because {@code up} and the console ask again and again. */
    private static final long MOST_READ_BYTES = 128 << 20;

    private static final int MOST_DELETIONS = 20;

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
        boolean full = quota > 0 && size > quota / 2;
        if (full) {
            try (StoreProbe etcd = EtcdCalls.connect(seen.survey(), member)) {
                compact(etcd, size <= MOST_READ_BYTES ? delete(etcd, quota) : 0);
            } catch (ClientException | TlsException e) {
                effects.add("its keys can't be read: " + e.getMessage());
            }
            commands.add(cures.etcdctl("defrag"));
            effects.add(
                    "`%s` shows what fills it; `up --etcd-arg quota-backend-bytes=N` sets another quota"
                            .formatted(cures.jarnetes("registry", "du")));
        }
        commands.add(cures.etcdctl("alarm", "disarm"));
        return new Finding(
                "etcd-nospace",
                full
                        ? "etcd has the alarm NOSPACE: its database has reached the quota of "
                                + Humanize.bytes(quota)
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
        List<List<String>> ranges = keys.toDelete(quota, MOST_DELETIONS);
        if (!ranges.isEmpty()) {
            effects.add(
                    "compacting isn't enough, so the commands below save a snapshot, and delete the largest keys");
            commands.add(seen.cures().jarnetes("snapshot", "save"));
            ranges.forEach(range -> commands.add(seen.cures().delete(range)));
        }
        return ranges.size();
    }
}
