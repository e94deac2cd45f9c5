package io.jarnetes.bench.measure;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The programs that hack/bench has built or downloaded.
 *
 * @param top the repository
 * @param base the folder with the base commit's jar, and the classes of its library for Java tests
 * @param apiserver upstream's
 */
public record Programs(Path top, Path jar, Path peers, Path base, String baseName, Path apiserver) {
    public static final String JAVA = System.getProperty("java.home") + "/bin/java";
    private static final String KUBERNETES = "kubernetes/usr/bin/";

    /** Reads the system properties that hack/bench sets. */
    public static Programs of(Options options) {
        Path peers = path("bench.peers");
        return new Programs(
                path("bench.top"),
                path("bench.jar"),
                peers,
                path("bench.base"),
                "commit " + System.getProperty("bench.commit"),
                options.peer().orElse(peers.resolve(KUBERNETES + "kube-apiserver")));
    }

    private static Path path(String property) {
        return Path.of(Objects.requireNonNull(System.getProperty(property), property))
                .toAbsolutePath();
    }

    /** Keeps data that takes long to create. */
    public Path cache() {
        return top.resolve(".cache/bench");
    }

    public Path baseJar() {
        return base.resolve("jarnetes.jar");
    }

    /** One of our programs, through a launcher like those of hack/install. */
    public Contender ours(String program) {
        return new Contender(
                "Jarnetes", List.of(cache().resolve("bin/jarnetes").toString(), program));
    }

    /** Java with the flags and the start-up cache of one of our programs. */
    public List<String> javaFor(String program) throws IOException, InterruptedException {
        String script =
                "top=$0; . \"$top/hack/lib/flags\"; flags_for $1; printf '%s\\n' \"${flags[@]}\"";
        String flags = Processes.output(List.of("bash", "-c", script, top.toString(), program));
        return Stream.concat(Stream.of(JAVA), flags.lines()).toList();
    }

    /** Completes a command of Java so that it runs a class of this module with a product's jar. */
    public List<String> running(List<String> java, Path product, Class<?> main) {
        String classes = System.getProperty("java.class.path").replaceFirst("^[^:]*", "");
        return Processes.plus(
                java,
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                product + classes,
                main.getName());
    }

    /** The path of one of the programs in Go that hack/lib has for benchmarks. */
    public String tool(String name) {
        return peers.resolve(name + "/usr/bin/" + name).toString();
    }

    /** The path of one of upstream's programs. */
    public String upstream(String program) {
        Path path =
                switch (program) {
                    case "etcd", "etcdctl", "etcdutl" ->
                            peers.resolve("etcd-3.5.30/usr/bin/" + program);
                    case "kubectl" -> peers.resolve("kubectl/usr/bin/kubectl");
                    case "kube-apiserver" -> apiserver;
                    default -> peers.resolve(KUBERNETES + program);
                };
        return path.toString();
    }

    /** One of upstream's servers, named by the version that it reports. */
    public Contender theirs(String program) throws IOException, InterruptedException {
        String version = Processes.output(List.of(upstream(program), "--version"));
        return new Contender(
                version.split("\n", 2)[0].replace(" Version:", ""), List.of(upstream(program)));
    }
}
