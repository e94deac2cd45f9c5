package io.jarnetes.benchmarks.measure;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The programs that hack/bench has built or downloaded.
 *
 * @param top the repository
 * @param earlier the commit of {@code --against}
 * @param against whether that is the other side of everything, instead of upstream
 * @param kubernetes the folder with upstream's servers
 */
public record Programs(
        Path top, Path jar, Path peers, Commit earlier, boolean against, Path kubernetes) {
    public static final String JAVA = System.getProperty("java.home") + "/bin/java";

    /** A commit that was built in a folder of its own. */
    public record Commit(String name, Path top) {
        public Contender program(String program) {
            return new Contender(name, List.of(top.resolve("bin/jarnetes").toString(), program));
        }
    }

    /** Reads the system properties that hack/bench sets. */
    public static Programs of(Options options) {
        Path peers = path("bench.peers");
        return new Programs(
                path("bench.top"),
                path("bench.jar"),
                peers,
                new Commit(
                        "commit " + System.getProperty("bench.earlier.commit"),
                        path("bench.earlier")),
                options.has("--against"),
                options.peer().orElse(peers.resolve("kubernetes/usr/bin")));
    }

    private static Path path(String property) {
        return Path.of(Objects.requireNonNull(System.getProperty(property), property))
                .toAbsolutePath();
    }

    /** Keeps data that takes long to create. */
    public Path cache() {
        return top.resolve(".cache/bench");
    }

    /** One of our programs, through a launcher like those of hack/install. */
    public Contender ours(String program) {
        return new Contender(
                "Jarnetes", List.of(cache().resolve("bin/jarnetes").toString(), program));
    }

    /** Java with the flags and the start-up cache of one of our programs. */
    public List<String> javaFor(String program) throws IOException, InterruptedException {
        String script =
                """
                top=$0; . "$top/hack/lib/flags"; flags_for $1
                printf '%s\\n' $jvm_flags ${jvm_cache:+"-XX:AOTCache=$jvm_cache"}
                """;
        String flags = Processes.output(List.of("bash", "-c", script, top.toString(), program));
        return Stream.concat(Stream.of(JAVA), flags.lines()).toList();
    }

    /** Completes a command of Java so that it runs a class of this module with our jar. */
    public List<String> running(List<String> java, Class<?> main) {
        String classes = System.getProperty("java.class.path").replaceFirst("^[^:]*", "");
        return Processes.plus(
                java, "--enable-native-access=ALL-UNNAMED", "-cp", jar + classes, main.getName());
    }

    /** The path of one of the Go programs in hack/benchmarks. */
    public String tool(String name) {
        return peers.resolve(name + "/usr/bin/" + name).toString();
    }

    /** The path of one of upstream's programs. */
    public String upstream(String program) {
        Path path =
                switch (program) {
                    case "etcd", "etcdctl", "etcdutl" ->
                            peers.resolve("etcd-3.5.30/usr/bin/" + program);
                    case "kubectl" -> peers.resolve("kubectl-1.34/usr/bin/kubectl");
                    default -> kubernetes.resolve(program);
                };
        return path.toString();
    }

    /** A server of the other side. */
    public Contender theirs(String program) throws IOException, InterruptedException {
        return against ? earlier.program(program) : byVersion(upstream(program));
    }

    public Contender etcd36() throws IOException, InterruptedException {
        return byVersion(peers.resolve("etcd-3.6-optimized/usr/bin/etcd").toString());
    }

    private static Contender byVersion(String server) throws IOException, InterruptedException {
        String version = Processes.output(List.of(server, "--version"));
        return new Contender(version.split("\n", 2)[0].replace(" Version:", ""), List.of(server));
    }
}
