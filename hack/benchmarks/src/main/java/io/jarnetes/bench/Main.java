package io.jarnetes.bench;

import io.jarnetes.bench.apiserver.ApiserverBench;
import io.jarnetes.bench.apiserver.FirstCreations;
import io.jarnetes.bench.measure.Figures;
import io.jarnetes.bench.measure.Make;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * {@code AREA TARGETS OUT CACHE [PARTS] :: OUR COMMAND :: THEIR COMMAND :: OUR COMMAND FOR MANY
 * MEMBERS}; for the API server the last is etcd's command, and theirs may be empty. Writes the
 * table to OUT and to standard output; exit status 1 when a figure misses its must. CACHE keeps
 * data that takes long to create.
 */
final class Main {
    private static final int LOOPS = 2;
    static final String THEIRS = "etcd 3.5.30";

    private Main() {}

    public static void main(String[] args) throws Exception {
        // If a thread fails, the others would wait for it for ever.
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            System.exit(2);
        });
        List<List<String>> parts = new ArrayList<>(List.of(new ArrayList<>()));
        for (String arg : args) {
            if (arg.equals(Members.SEPARATOR)) {
                parts.add(new ArrayList<>());
            } else {
                parts.getLast().add(arg);
            }
        }
        List<String> words = parts.getFirst();
        if (parts.size() != 4 || words.size() < 4) {
            throw new IllegalArgumentException(
                    "wrong arguments; call this by hack/bench: " + Arrays.toString(args));
        }
        boolean api = words.getFirst().endsWith("apiserver");
        double slowness = Double.parseDouble(System.getProperty("bench.slowness", "1"));
        Figures figures = new Figures(Path.of(words.get(1)), !api, slowness);
        List<String> chosen = words.subList(4, words.size());
        Path work = Files.createTempDirectory("jarnetes-bench");
        EventLoopGroup loops =
                new MultiThreadIoEventLoopGroup(
                        LOOPS, new DefaultThreadFactory("load", true), EpollIoHandler.newFactory());
        // This also runs after Ctrl-C, so that no server and no db is left behind.
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> {
                            ProcessHandle.current()
                                    .descendants()
                                    .forEach(process -> {
                                        process.destroyForcibly();
                                        process.onExit().join();
                                    });
                            delete(work);
                        }));
        Make ours = new Make("Jarnetes", parts.get(1));
        Make theirs = new Make(api ? "kube-apiserver" : THEIRS, parts.get(2));
        Make together = new Make("Jarnetes, one JVM", parts.get(3));
        Make etcd = new Make(THEIRS, parts.get(3));
        List<Make> peers = parts.get(2).isEmpty() ? List.of() : List.of(theirs);
        Path cache = Path.of(words.get(3));
        Path pki = cache.resolve("pki");
        switch (words.getFirst()) {
            case "cluster" ->
                    new ClusterBench(figures, work, loops, ours, theirs, together).run(chosen);
            case "storage" ->
                    new StorageBench(figures, work, cache, loops, ours, theirs).run(chosen);
            case "first-seconds" -> new FirstPuts(figures, work, loops).run(ours, theirs);
            case "apiserver" ->
                    new ApiserverBench(figures, work, pki, loops, ours, peers, etcd).run(chosen);
            case "first-seconds-apiserver" ->
                    new FirstCreations(figures, work, pki, loops, etcd).run(ours, peers);
            default -> throw new IllegalArgumentException("unknown area " + words.getFirst());
        }
        String table = figures.table(theirs.name());
        System.out.print(table);
        Files.writeString(Path.of(words.get(2)), table);
        List<String> missed = figures.missed();
        missed.forEach(name -> System.out.println("MISSED: " + name));
        System.exit(missed.isEmpty() ? 0 : 1);
    }

    /** Deletes a folder and everything in it. */
    static void delete(Path folder) {
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + folder, e);
        }
    }
}
