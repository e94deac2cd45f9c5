package io.jarnetes.tests.kubernetes.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.tests.support.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import tools.jackson.databind.JsonNode;

/**
 * Checks that the loss of one member goes unnoticed. The fault lasts until every client has had a
 * run of answers, the watchers have seen it, and the components have renewed their Leases. So the
 * machine's speed doesn't matter, and a server that still uses the member never gets there.
 */
final class LostMember {
    static final List<Fault> FAULTS = List.of(Fault.CUT_PEERS, Fault.PAUSE, Fault.SILENT_MEMBER);

    /** If a third of the requests went to the lost member, one run in 190,000 would succeed. */
    private static final int RUN = 30;

    private static final List<String> LEASES = List.of("kube-controller-manager", "kube-scheduler");

    private LostMember() {}

    static void check(Installation cluster, Fault fault, Load load, Random random) {
        cluster.awaitHealth();
        List<String> holders = holdersAfterRenewal(cluster);
        List<Machine> machines = cluster.machines();
        int away = random.nextBoolean() ? 0 : random.nextInt(1, machines.size());
        Machine leader = cluster.leader();
        Machine lost = machines.get((machines.indexOf(leader) + away) % machines.size());
        Runnable end = fault.begin(new Fault.Target(lost, leader, cluster.member(lost)));
        Duration noticed = load.awaitRun(RUN);
        Timeline.note(
                "without the %s, requests that were sent after %d ms succeeded"
                        .formatted(away == 0 ? "leader" : "follower", noticed.toMillis()));
        assertThat(holdersAfterRenewal(cluster)).as("the holders of %s", LEASES).isEqualTo(holders);
        end.run();
    }

    private static List<String> holdersAfterRenewal(Installation cluster) {
        List<JsonNode> before = LEASES.stream().map(name -> lease(cluster, name)).toList();
        List<String> holders = new ArrayList<>();
        for (int i = 0; i < LEASES.size(); i++) {
            String name = LEASES.get(i);
            JsonNode old = before.get(i);
            Eventually.until(
                    "a renewal of the Lease " + name,
                    () -> {
                        JsonNode spec = lease(cluster, name);
                        String holder = Trees.text(spec, "holderIdentity");
                        return !spec.equals(old) && !holder.isEmpty() && holders.add(holder);
                    });
        }
        return holders;
    }

    private static JsonNode lease(Installation cluster, String name) {
        String path = Resource.LEASES.path("kube-system", name);
        return Eventually.value(
                "the Lease " + name,
                () -> cluster.servers().getFirst().client().get(path).path("spec"));
    }
}
