package io.jarnetes.etcd.server.start;

import io.jarnetes.tests.support.TestPorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One member's name, directory and URLs, independent of the program that runs it.
 *
 * @param initialCluster the value of the flag
 * @param usual more flags, which every start at this place gets
 */
public record Place(
        String name, Path data, URI client, URI peer, String initialCluster, List<String> usual) {

    /** A cluster of one member, with etcd's defaults. */
    public static Place free(Path folder) {
        return at(folder.resolve("data"));
    }

    /** The same, on a data directory that may exist. */
    public static Place at(Path data) {
        List<Integer> ports = TestPorts.take(2);
        URI peer = url(ports.getLast());
        return new Place("a", data, url(ports.getFirst()), peer, "a=" + peer, List.of());
    }

    /**
     * A member with etcd's defaults.
     *
     * @param ports a client's and a peer's port for each member of the cluster
     */
    public static Place of(Path folder, List<Integer> ports, int member) {
        String initial =
                IntStream.range(0, ports.size() / 2)
                        .mapToObj(i -> "m" + i + "=" + url(ports.get(2 * i + 1)))
                        .collect(Collectors.joining(","));
        String name = "m" + member;
        URI client = url(ports.get(2 * member));
        URI peer = url(ports.get(2 * member + 1));
        return new Place(name, folder.resolve(name), client, peer, initial, List.of());
    }

    /** Places of a new cluster, whose members start quickly and hash passwords cheaply. */
    public static List<Place> cluster(Path folder, int members) {
        List<Integer> ports = TestPorts.take(2 * members);
        // Several members need more time to contact each other than one needs to elect itself.
        int heartbeatMillis = members > 1 ? 100 : 50;
        List<String> quick =
                List.of(
                        "--initial-cluster-token=exchange",
                        "--heartbeat-interval=" + heartbeatMillis,
                        "--election-timeout=" + 10 * heartbeatMillis,
                        "--bcrypt-cost=4");
        return IntStream.range(0, members)
                .mapToObj(i -> of(folder, ports, i))
                .map(p -> new Place(p.name, p.data, p.client, p.peer, p.initialCluster, quick))
                .toList();
    }

    public static URI url(int port) {
        return URI.create("http://127.0.0.1:" + port);
    }

    public int clientPort() {
        return client.getPort();
    }

    public int peerPort() {
        return peer.getPort();
    }

    public String clientUrl() {
        return client.toString();
    }

    public String peerUrl() {
        return peer.toString();
    }

    /** A member that finds its cluster by discovery. */
    public Place discovering(String newName) {
        return new Place(newName, data, client, peer, "", usual);
    }

    public Path database() {
        return data.resolve("member/snap/db");
    }

    /** The same member in another folder. */
    public Place in(Path folder) {
        return new Place(name, folder.resolve(name), client, peer, initialCluster, usual);
    }

    /** The arguments for restoring this member's directory. */
    public String[] restore(Path snapshot) {
        return new String[] {
            "snapshot",
            "restore",
            snapshot.toString(),
            "--name=" + name,
            "--data-dir=" + data,
            "--initial-cluster=" + initialCluster,
            "--initial-cluster-token=exchange",
            "--initial-advertise-peer-urls=" + peerUrl()
        };
    }

    /** Copies a directory and all below it. */
    public static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path path : all.toList()) {
                Path target = to.resolve(from.relativize(path));
                Files.createDirectories(target.getParent());
                if (Files.isRegularFile(path)) {
                    Files.copy(path, target);
                } else {
                    Files.createDirectories(target);
                }
            }
        }
    }

    public Path log() {
        return data.resolveSibling(name + ".log");
    }

    /** A flag in {@code more} replaces ours of the same name. */
    List<String> flags(String... more) {
        List<String> flags = new ArrayList<>(usual);
        Collections.addAll(
                flags,
                "--name=" + name,
                "--data-dir=" + data,
                "--listen-client-urls=" + client,
                "--advertise-client-urls=" + client,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=" + initialCluster);
        for (String given : more) {
            flags.removeIf(flag -> flag.startsWith(given.split("=", 2)[0] + "="));
        }
        Collections.addAll(flags, more);
        return flags;
    }
}
