package io.jarnetes.etcd.server.boot;

import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.config.InitialClusterFlag;
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.text.GoQuote;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;

/** The members that {@code --initial-cluster} names, with upstream's checks and errors. */
final class InitialCluster {
    /**
     * How long to wait for names that don't resolve. Each member is compared with all others, and
     * most pairs differ.
     */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final EtcdConfig config;

    InitialCluster(EtcdConfig config) {
        this.config = config;
    }

    /** The members of a new cluster. Ordered by id, like upstream's first conf changes. */
    List<Member> members() {
        List<Member> members = new ArrayList<>();
        for (Map.Entry<String, List<String>> entry : config.cluster().initial().entrySet()) {
            members.add(
                    Member.create(
                            entry.getKey(),
                            entry.getValue().stream().sorted().toList(),
                            config.cluster().token(),
                            OptionalLong.empty(),
                            false));
        }
        members.sort((a, b) -> Long.compareUnsigned(a.id(), b.id()));
        return members;
    }

    /** Finds this member by its name. */
    Member self(List<Member> members) {
        for (Member member : members) {
            if (member.name().equals(config.name())) {
                return member;
            }
        }
        throw new BootException(
                "couldn't find local name \""
                        + config.name()
                        + "\" in the initial cluster configuration");
    }

    /** Refuses peer URLs with which no new cluster can form. */
    void checkUrls(Member self) {
        requireAdvertised(self);
        requireDistinct();
    }

    /** Refuses a list with which this member can join no cluster. */
    void checkForJoining() {
        self(members());
        requireDistinct();
    }

    /** Refuses a configuration in which two members have the same URL. */
    private void requireDistinct() {
        Map<String, List<String>> initial = new TreeMap<>(config.cluster().initial());
        List<String> urls = initial.values().stream().flatMap(List::stream).toList();
        if (urls.stream().distinct().count() < urls.size()) {
            String text = InitialClusterFlag.text(initial);
            throw new BootException("initial cluster " + text + " has duplicate url");
        }
    }

    private void requireAdvertised(Member self) {
        var advertised = new TreeSet<String>();
        config.urls().advertisePeer().forEach(url -> advertised.add(url.toString()));
        var named = new TreeSet<>(self.peerUrls());
        if (PeerUrls.same(advertised, named)) {
            return;
        }
        var missing = new TreeSet<>(named);
        missing.removeAll(advertised);
        if (!missing.isEmpty()) {
            throw new BootException(
                    "--initial-cluster has "
                            + config.name()
                            + "="
                            + String.join("," + config.name() + "=", missing)
                            + " but missing from --initial-advertise-peer-urls="
                            + String.join(",", advertised)
                            + difference(config.urls().advertisePeer(), self.peerUrls()));
        }
        advertised.removeAll(named);
        throw new BootException(
                "--initial-advertise-peer-urls has "
                        + String.join(",", advertised)
                        + " but missing from --initial-cluster="
                        + config.name()
                        + "="
                        + String.join("," + config.name() + "=", named));
    }

    /** How two lists of URLs differ, in upstream's words. */
    private static String difference(List<URI> advertised, List<String> named) {
        List<String> left = advertised.stream().map(URI::toString).sorted().toList();
        List<String> right = named.stream().sorted().toList();
        if (left.size() != right.size()) {
            return " (len(" + GoQuote.list(left) + ") != len(" + GoQuote.list(right) + "))";
        }
        for (int i = 0; i < left.size(); i++) {
            if (!left.get(i).equals(right.get(i))) {
                return " (resolved urls: \"" + left.get(i) + "\" != \"" + right.get(i) + "\")";
            }
        }
        return "";
    }

    /** The peer URLs of all other members. */
    List<String> othersUrls() {
        return config.cluster().initial().entrySet().stream()
                .filter(e -> !e.getKey().equals(config.name()))
                .flatMap(e -> e.getValue().stream())
                .sorted()
                .toList();
    }

    /** The running members, matched with the names in the configuration by their peer URLs. */
    List<Member> matched(List<Member> running) {
        Map<String, List<String>> named = config.cluster().initial();
        if (named.size() != running.size()) {
            throw new BootException(
                    "error validating peerURLs: member count is unequal: --initial-cluster names "
                            + named.size()
                            + " members, the cluster has "
                            + running.size()
                            + " (was this one added with etcdctl member add?)");
        }
        List<Member> members = new ArrayList<>();
        for (Member member : running) {
            String name =
                    named.entrySet().stream()
                            .filter(e -> PeerUrls.same(e.getValue(), member.peerUrls(), PATIENCE))
                            .map(Map.Entry::getKey)
                            .findFirst()
                            .orElseThrow(() ->
                                    new BootException(
                                            "error validating peerURLs: unmatched member"
                                                    + " while checking PeerURLs: "
                                                    + String.join(",", member.peerUrls())
                                                    + " is not in --initial-cluster"));
            members.add(member.withAttributes(name, member.clientUrls()));
        }
        return members;
    }
}
