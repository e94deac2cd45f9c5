package io.jarnetes.challenges.setup;

import io.jarnetes.challenges.format.Entry;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.ComponentOptions;
import io.jarnetes.cluster.state.MemberSlot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The healthy cluster that a challenge begins with.
 *
 * @param flags the values by program and name, as {@link FlagRules} returns them
 */
public record InitialCluster(int members, int nodes, Map<String, Map<String, String>> flags) {
    public static final InitialCluster USUAL = new InitialCluster(ClusterSpec.MEMBERS, 2, Map.of());

    private static final int MOST_NODES = 20;

    public static InitialCluster parse(Entry cluster) {
        cluster.keys("members", "nodes", "flags");
        Map<String, Map<String, String>> flags = new TreeMap<>();
        cluster.orEmpty("flags")
                .keys(ComponentOptions.PROGRAMS.toArray(String[]::new))
                .map()
                .forEach((program, given) ->
                        flags.put(program, new FlagRules(program).forStart(given)));
        return new InitialCluster(
                cluster.find("members")
                        .map(count -> count.integer(1, ClusterSpec.MOST_MEMBERS))
                        .orElse(USUAL.members),
                cluster.find("nodes")
                        .map(count -> count.integer(0, MOST_NODES))
                        .orElse(USUAL.nodes),
                flags);
    }

    public ClusterSpec over(ClusterSpec usual) {
        Map<String, List<String>> args = new HashMap<>();
        flags.forEach((program, values) ->
                args.put(
                        program,
                        values.entrySet().stream()
                                .map(flag ->
                                        flag.getKey()
                                                + "="
                                                + FlagRules.resolve(
                                                        flag.getValue(),
                                                        usual.dataDir(),
                                                        List.of()))
                                .toList()));
        return usual.withMembers(members)
                .withNodes(nodes)
                .withComponents(new ComponentOptions(false, args, true));
    }

    List<String> memberNames() {
        return IntStream.rangeClosed(1, members).mapToObj(MemberSlot::nameOf).toList();
    }

    List<String> nodeNames() {
        return IntStream.range(0, nodes).mapToObj(node -> "node-" + node).toList();
    }

    /** The components that have a manifest. */
    List<String> componentNames() {
        return Stream.concat(
                        memberNames().stream(),
                        ComponentOptions.PROGRAMS.stream().filter(name -> !name.equals("etcd")))
                .toList();
    }
}
