package io.jarnetes.challenges.setup;

import io.jarnetes.challenges.format.Entry;
import io.jarnetes.cluster.control.Request;
import io.jarnetes.cluster.directory.MemberData;
import io.jarnetes.cluster.manifests.Manifest;
import io.jarnetes.cluster.manifests.ManifestWriter;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.state.MemberSlot;
import io.jarnetes.os.Folders;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Parses the steps that stop components, or restart them with other flags or data. */
final class ComponentSteps {
    /** Covers both meta pages of a database, whatever the machine's page size. */
    private static final int CORRUPTED_BYTES = 128 << 10;

    private final InitialCluster cluster;
    private final Set<String> lost = new HashSet<>();

    ComponentSteps(InitialCluster cluster) {
        this.cluster = cluster;
    }

    Map<String, Function<Entry, Step>> parsers() {
        return Map.of(
                "stop",
                this::stop,
                "restart",
                this::restart,
                "flag",
                this::flag,
                "lose-data",
                this::loseData,
                "corrupt-data",
                this::corruptData);
    }

    private String componentOrNode(Entry entry) {
        return entry.oneOf(
                Stream.concat(cluster.componentNames().stream(), cluster.nodeNames().stream())
                        .toList());
    }

    private Step stop(Entry entry) {
        String name = componentOrNode(entry);
        return run -> {
            run.beforeStopping(List.of(name));
            run.stage().control().switches().keepStopped(name);
        };
    }

    private Step restart(Entry entry) {
        String name = componentOrNode(entry);
        if (!cluster.nodeNames().contains(name)) {
            return run -> run.restart(List.of(name));
        }
        return run -> {
            run.stage().control().execute(new Request.Restart(List.of(name)));
        };
    }

    private Step flag(Entry entry) {
        entry.keys("component", "set", "remove");
        String name = entry.get("component").oneOf(cluster.componentNames());
        FlagRules rules = new FlagRules(MemberSlot.isName(name) ? "etcd" : name);
        Map<String, String> set = rules.forStep(entry.orEmpty("set"), cluster.memberNames());
        List<String> remove =
                entry.orEmpty("remove").list().stream().map(rules::removable).toList();
        if (set.isEmpty() && remove.isEmpty()) {
            throw entry.mistake("flag needs set or remove");
        }
        if (remove.stream().anyMatch(set::containsKey)) {
            throw entry.get("remove").mistake("a flag can't be both set and removed");
        }
        return run -> {
            Stage stage = run.stage();
            Map<String, String> values = new TreeMap<>(set);
            values.replaceAll(
                    (_, value) -> FlagRules.resolve(value, stage.dir(), stage.lines().members()));
            Manifests manifests = new Manifests(stage.dir());
            Manifest edited = new ManifestWriter(manifests).changeFlags(name, values, remove);
            if (name.equals("kube-apiserver") && set.containsKey(FlagRules.ETCD_SERVERS)) {
                // It can't serve on a peer URL, and takes seconds to say so.
                stage.control().components().restart(List.of(name), () -> {});
            } else {
                run.restart(List.of(name));
            }
            // A comparison with the last healthy manifest would give the edit away.
            manifests.keep(edited);
        };
    }

    private Step loseData(Entry entry) {
        String name = entry.oneOf(cluster.memberNames());
        lost.add(name);
        if (lost.size() == cluster.members()) {
            throw entry.mistake(
                    "if all members lose their data, the next start begins an empty cluster; use corrupt-data for one of them");
        }
        return whileStopped(name, run -> Folders.delete(run.stage().dir().resolve(name)));
    }

    private Step corruptData(Entry entry) {
        String name = entry.oneOf(cluster.memberNames());
        return whileStopped(
                name,
                run -> {
                    byte[] noise = new byte[CORRUPTED_BYTES];
                    new SecureRandom().nextBytes(noise);
                    Files.write(
                            MemberData.database(run.stage().dir().resolve(name)),
                            noise,
                            StandardOpenOption.WRITE);
                });
    }

    private static Step whileStopped(String member, Step damage) {
        return run -> {
            run.beforeStopping(List.of(member));
            run.stage().control().components().stop(member);
            damage.run(run);
            run.restart(List.of(member));
        };
    }
}
