package io.jarnetes.challenges.setup;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.Load;
import io.jarnetes.challenges.format.Entry;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.components.EtcdAccess;
import io.jarnetes.cluster.components.Subprogram;
import io.jarnetes.cluster.directory.Ports;
import io.jarnetes.cluster.observe.UpstreamTexts.EtcdError;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.etcd.access.reader.MemberReader;
import io.jarnetes.etcd.ctl.etcdctl.EtcdctlProgram;
import io.jarnetes.etcd.server.probe.MemberProbe;
import io.jarnetes.pki.PkiDirectory;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Parses the steps that call etcd. */
final class EtcdSteps {
    private static final int LARGEST_QUOTA_BYTES = 64 << 20;
    private static final int VALUE_BYTES = 200_000;
    private static final int MOST_KEYS = 1_000;

    /** etcd notices its size a little late, and a step may have raised the quota. */
    private static final int MOST_PUTS = 2 * LARGEST_QUOTA_BYTES / VALUE_BYTES;

    private final InitialCluster cluster;
    private boolean authEnabled;

    EtcdSteps(InitialCluster cluster) {
        this.cluster = cluster;
    }

    Map<String, Function<Entry, Step>> parsers() {
        return Map.of(
                "put", beforeAuth(EtcdSteps::put),
                "fill", beforeAuth(this::fill),
                "compact", beforeAuth(EtcdSteps::compact),
                "snapshot", beforeAuth(EtcdSteps::snapshot),
                "add-member", beforeAuth(EtcdSteps::addMember),
                "enable-auth", beforeAuth(this::enableAuth));
    }

    private Function<Entry, Step> beforeAuth(Function<Entry, Step> parser) {
        return entry -> {
            if (authEnabled) {
                throw entry.mistake(
                        entry.key()
                                + " can't follow enable-auth, which locks the set-up out of etcd");
            }
            return parser.apply(entry);
        };
    }

    private static String nonEmpty(Entry entry) {
        return entry.matching(".{1,1000}", "one line of 1 to 1000 characters");
    }

    private static Step put(Entry entry) {
        entry.keys("key", "value");
        String key = nonEmpty(entry.get("key"));
        String value = entry.get("value").text();
        return run -> {
            run.etcd().write(leader -> leader.put(key, value));
            run.awaitInformers();
        };
    }

    private Step fill(Entry entry) {
        entry.keys("prefix", "keys");
        String prefix = nonEmpty(entry.get("prefix"));
        int keys = entry.find("keys").map(count -> count.integer(1, MOST_KEYS)).orElse(MOST_KEYS);
        String quota =
                cluster.flags()
                        .getOrDefault("etcd", Map.of())
                        .getOrDefault("quota-backend-bytes", "");
        if (!quota.matches("[1-9]\\d{0,8}") || Integer.parseInt(quota) > LARGEST_QUOTA_BYTES) {
            throw entry.mistake(
                    "fill needs cluster.flags.etcd.quota-backend-bytes of at most "
                            + LARGEST_QUOTA_BYTES);
        }
        return run -> fill(run, prefix, keys);
    }

    private static void fill(SetupRun run, String prefix, int keys) {
        EtcdCalls etcd = run.etcd();
        String value = "x".repeat(VALUE_BYTES);
        for (int i = 0; i < MOST_PUTS; i++) {
            run.waits().requireNotStopped();
            String key = prefix + (i % keys + 1);
            if (!etcd.writeUnless(EtcdError.NO_SPACE, leader -> leader.put(key, value))) {
                run.waits()
                        .until(
                                Waits.LIMIT,
                                () ->
                                        etcd.leader().healthNow().isAlarm()
                                                ? Optional.empty()
                                                : Optional.of("etcd has raised no alarm"));
                return;
            }
        }
        throw new UserException("etcd isn't full after " + MOST_PUTS + " writes; lower its quota");
    }

    private static Step compact(Entry entry) {
        entry.keys();
        return run -> {
            // A cache that is behind the compaction would have to load everything again.
            run.awaitInformers();
            var _ = run.etcd().writeUnless(EtcdError.COMPACTED, MemberReader::compact);
        };
    }

    private static Step snapshot(Entry entry) {
        String name = entry.matching(FileNames.FILES, "a file in files/, such as files/backup.db");
        return run -> {
            PkiDirectory pki = run.stage().pki();
            List<String> args =
                    List.of(
                            "snapshot",
                            "save",
                            FileSteps.target(run, name).toString(),
                            "--endpoints=" + run.etcd().leader().member().clientUrl(),
                            "--dial-timeout=" + Load.stretch(Waits.LIMIT).toSeconds() + "s",
                            "--cacert=" + pki.certificate("etcd/ca"),
                            "--cert=" + pki.certificate(EtcdAccess.CLIENT),
                            "--key=" + pki.key(EtcdAccess.CLIENT));
            PrintStream silent = new PrintStream(OutputStream.nullOutputStream());
            Subprogram.run(
                    new EtcdctlProgram(InputStream.nullInputStream())::run,
                    new Invocation(args, Map.of(), silent, silent, run.stage().stop()),
                    args);
        };
    }

    private static Step addMember(Entry entry) {
        boolean learner = entry.keys("learner").find("learner").map(Entry::bool).orElse(false);
        return run -> {
            CommandLines lines = run.stage().lines();
            String url =
                    lines.peerUrl(
                            Ports.firstFree(ClusterSpec.LOOPBACK, List.of(), lines.ports()::has));
            List<MemberProbe> members =
                    lines.members().stream()
                            .flatMap(member ->
                                    run.stage().control().members().probe(member.name()).stream())
                            .toList();
            // etcd would refuse the change until its members have been connected for 5 s.
            members.forEach(member -> member.skipReconfigCheck(true));
            try {
                run.etcd().write(leader -> leader.addMember(url, learner));
            } finally {
                members.forEach(member -> member.skipReconfigCheck(false));
            }
        };
    }

    private Step enableAuth(Entry entry) {
        String password =
                entry.keys("root-password")
                        .get("root-password")
                        .matching("[ -~]{1,72}", "1 to 72 ASCII characters");
        authEnabled = true;
        return run -> {
            EtcdCalls etcd = run.etcd();
            etcd.write(leader -> leader.addUser("root", password));
            etcd.write(leader -> leader.addRole("root"));
            etcd.write(leader -> leader.grantRole("root", "root"));
            etcd.write(MemberReader::enableAuth);
            run.waits().ifPossible(() -> etcd.running().stream().noneMatch(EtcdCalls::reads));
        };
    }
}
