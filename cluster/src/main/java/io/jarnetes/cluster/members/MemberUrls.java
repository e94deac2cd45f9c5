package io.jarnetes.cluster.members;

import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.directory.Ports;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.state.MemberSlot;
import io.jarnetes.etcd.storage.membership.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decides which peer URLs {@code up} can listen at, and finds ports for new members. */
record MemberUrls(CommandLines lines) {

    private static final Pattern LOOPBACK =
            Pattern.compile("(https?)://(?:127\\.0\\.0\\.1|localhost):([1-9][0-9]{0,4})");

    private String scheme() {
        return lines.spec().insecureEtcd() ? "http" : "https";
    }

    /** The port of a member's peer URL; 0 if {@code up} can't listen at such a URL. */
    int peerPort(Member member) {
        Matcher url = LOOPBACK.matcher(String.join(",", member.peerUrls()));
        return url.matches() && url.group(1).equals(scheme()) ? Integer.parseInt(url.group(2)) : 0;
    }

    /** Why a member can't begin to listen at its peer URL; empty if it can. */
    Optional<String> problem(Member member) {
        int port = peerPort(member);
        if (port != 0 && isFree(port)) {
            return Optional.empty();
        }
        // A single member accepts any text as its URL.
        String urls = String.join(",", member.peerUrls()).replaceAll("\\p{Cc}", "?");
        String why;
        if (port != 0) {
            why = "that port is in use or not permitted";
        } else if (member.peerUrls().size() > 1) {
            why = "a member of `up` has only one";
        } else if (LOOPBACK.matcher(urls).matches()) {
            why = "this cluster's members speak " + scheme();
        } else {
            why = "the members of `up` listen at " + scheme() + "://127.0.0.1:PORT";
        }
        return Optional.of(
                "member %x has the peer URL %s, but %s".formatted(member.id(), urls, why));
    }

    /** A stopped component still needs its ports. */
    private boolean isFree(int port) {
        return !lines.ports().has(port) && Ports.isFree(ClusterSpec.LOOPBACK, port);
    }

    /** The likely peer ports for a name: the port that it last had, and its default port. */
    List<Integer> peerPortsOf(String name) {
        List<Integer> ports = new ArrayList<>();
        lines.slot(name).ifPresent(slot -> ports.add(slot.peerPort()));
        ClusterSpec.peerPorts(ClusterSpec.MOST_MEMBERS).stream()
                .skip(MemberSlot.numberOf(name) - 1L)
                .limit(1)
                .forEach(ports::add);
        return ports;
    }

    /** A peer URL with which a member of this name can be added. */
    String freePeerUrl(String name, List<Member> others) {
        // A cluster on ephemeral ports must leave the default ports to other clusters.
        List<Integer> wanted =
                lines.spec().etcdPeerPorts().isEmpty()
                        ? lines.slot(name).map(MemberSlot::peerPort).stream().toList()
                        : peerPortsOf(name);
        return lines.peerUrl(
                Ports.firstFree(ClusterSpec.LOOPBACK, wanted, port -> isTaken(port, others)));
    }

    int freeClientPort(String name, List<Integer> wanted, List<Member> all) {
        int before = lines.slot(name).map(MemberSlot::clientPort).orElse(0);
        List<Integer> ports = new ArrayList<>(wanted);
        ports.addAll(Ports.clientPortsFor(lines.spec(), MemberSlot.numberOf(name), before));
        return Ports.firstFree(lines.spec().bindAddress(), ports, port -> isTaken(port, all));
    }

    private boolean isTaken(int port, List<Member> members) {
        return lines.ports().has(port)
                || members.stream().anyMatch(member -> peerPort(member) == port);
    }
}
