package io.jarnetes.launcher.install;

import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.os.Platform;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The process that trains the caches of its own jar and JVM. Its arguments are a {@link Mode} and
 * the commands whose caches are wanted.
 */
public final class TrainingProcess {

    /** The system property with the path of the benchmarks' jar. Only a checkout sets it. */
    public static final String LOAD_GENERATORS = "jarnetes.loadGenerators";

    /** The server's own start should get the processors and the disk first. */
    private static final Duration HEAD_START = Duration.ofSeconds(5);

    private static final int SHOWN_LINES = 20;

    private enum Mode {
        FOREGROUND,
        /** At the lowest priority. */
        BACKGROUND,
        /** In the background, for as long as the server runs that holds standard input. */
        BESIDE_SERVER,
        /** Only starts a process that trains in the background. */
        START
    }

    private final String loadGenerators = System.getProperty(LOAD_GENERATORS, "");
    private final Jvm jvm = Jvm.at(javaHome(loadGenerators));
    private final JvmFlags flags = new JvmFlags();
    private final Training training =
            new Training(
                    new Caches(
                            Path.of(System.getProperty("java.class.path")).toAbsolutePath(), jvm),
                    loadGenerators);

    private TrainingProcess() throws IOException {}

    /**
     * A checkout's scripts start the Java of {@code JAVA_HOME}. That may be a wrapper around the
     * JVM of this process, and the trial must go through it too.
     */
    private static Path javaHome(String loadGenerators) {
        String named = loadGenerators.isEmpty() ? null : System.getenv("JAVA_HOME");
        return Path.of(named == null ? System.getProperty("java.home") : named).toAbsolutePath();
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        TrainingProcess process = new TrainingProcess();
        try {
            process.run(Mode.valueOf(args[0]), List.of(args).subList(1, args.length));
        } catch (Trial.RefusedException e) {
            // An installation or a package is complete without tuning.
            System.err.println("jarnetes: " + e.getMessage());
        } catch (IOException | UserException e) {
            System.err.println("jarnetes: the training has failed: " + Sentence.of(e));
            System.exit(1);
        }
    }

    /**
     * Trains the caches of a server that is starting, and of the commands that people use with it.
     * Returns at once.
     *
     * @param outlive whether the training goes on when this process has ended
     * @throws UserException if a variable of the training has a wrong value
     */
    public static void startFor(String server, boolean outlive) {
        if (isEnabled()) {
            // Nobody would see this error in the background.
            var _ = patience();
            Thread.ofPlatform().daemon().name("training").start(() -> accompany(server, outlive));
        }
    }

    private static void accompany(String server, boolean outlive) {
        try {
            // The servers of a test suite may all end too soon for a training that waits.
            Thread.sleep(outlive ? Duration.ZERO : HEAD_START);
            TrainingProcess starter = new TrainingProcess();
            if (!starter.training.hasJustFailed(Instant.now())) {
                Mode mode = outlive ? Mode.BACKGROUND : Mode.BESIDE_SERVER;
                Process process = starter.start(mode, List.of(server, "etcdctl", "version"));
                if (process != null) {
                    // The garbage collector would otherwise close the process's input.
                    process.waitFor();
                    process.getOutputStream().close();
                }
            }
        } catch (IOException | InterruptedException e) {
            // The folder may belong to somebody else. Everything works without caches.
        }
    }

    private static boolean isEnabled() {
        String value = System.getenv().getOrDefault("JARNETES_TRAINING", "");
        if (!value.matches("|on|off")) {
            throw new UserException("JARNETES_TRAINING=" + value + ": must be on or off");
        }
        return !value.equals("off");
    }

    /** Returns null if there is nothing to do. */
    private @Nullable Process start(Mode mode, List<String> commands) throws IOException {
        // Many short starts must not leave as many trainings waiting for their turn.
        if (jvm.tuning() == Jvm.Tuning.NEVER
                || training.missing(commands).isEmpty()
                || (training.isRunning() && mode == Mode.BACKGROUND && !commands.isEmpty())) {
            return null;
        }
        Path jar = training.caches().jar();
        List<String> command =
                new ArrayList<>(List.of(jvm.program(), "--enable-native-access=ALL-UNNAMED"));
        if (jvm.tuning() == Jvm.Tuning.ALWAYS) {
            command.addAll(flags.get("cli"));
        }
        command.add("-D" + LOAD_GENERATORS + "=" + loadGenerators);
        command.addAll(List.of("-cp", jar.toString(), getClass().getName(), mode.name()));
        command.addAll(commands);
        return Jobs.builder(command)
                .directory(jar.toFile().getParentFile())
                .redirectOutput(Redirect.DISCARD)
                .start();
    }

    private void run(Mode mode, List<String> commands) throws IOException, InterruptedException {
        Duration patience = patience();
        if (mode == Mode.START) {
            if (isEnabled() && start(Mode.BACKGROUND, commands) != null) {
                System.err.println(
                        "jarnetes: training the start-up caches in the background, for a few minutes;"
                                + " until then the programs start more slowly");
            }
        } else if (jvm.tuning() != Jvm.Tuning.NEVER) {
            train(mode, commands, patience);
        } else {
            System.err.println("jarnetes: " + flags.untunedNote());
        }
    }

    private void train(Mode mode, List<String> commands, Duration patience)
            throws IOException, InterruptedException {
        CompletableFuture<Boolean> stop = new CompletableFuture<>();
        CompletableFuture<Boolean> cleanedUp = new CompletableFuture<>();
        Runnable stopAndWait =
                () -> {
                    stop.complete(true);
                    cleanedUp.join();
                };
        Runtime.getRuntime().addShutdownHook(new Thread(stopAndWait));
        try {
            if (mode == Mode.BESIDE_SERVER) {
                whenInputEnds(stopAndWait);
            }
            List<String> java =
                    mode == Mode.FOREGROUND
                            ? List.of(jvm.program())
                            : Platform.current().withLowPriority(List.of(jvm.program()));
            boolean forServer = mode != Mode.FOREGROUND && !commands.isEmpty();
            training.run(commands, forServer, new Jobs.Settings(java, patience, stop), System.err);
        } catch (IOException e) {
            // In the build of an image, nobody could read the log afterwards.
            if (!stop.isDone() && Files.exists(training.log())) {
                List<String> lines =
                        Files.readAllLines(training.log(), StandardCharsets.ISO_8859_1);
                lines.stream()
                        .skip(Math.max(0, lines.size() - SHOWN_LINES))
                        .forEach(System.err::println);
            }
            throw e;
        } finally {
            cleanedUp.complete(true);
        }
    }

    private static Duration patience() {
        String value = System.getenv().getOrDefault("JARNETES_PATIENCE", "");
        if (!value.matches("|[1-9][0-9]{0,5}")) {
            throw new UserException(
                    "JARNETES_PATIENCE="
                            + value
                            + ": must be a number of seconds, from 1 to 999999");
        }
        return Duration.ofSeconds(value.isEmpty() ? 120 : Integer.parseInt(value));
    }

    /** The system closes standard input however the process at its other end has died. */
    static void whenInputEnds(Runnable action) {
        Thread.ofPlatform()
                .daemon()
                .name("input")
                .start(() -> {
                    try {
                        System.in.transferTo(OutputStream.nullOutputStream());
                    } catch (IOException e) {
                        // A broken pipe means the same.
                    }
                    action.run();
                });
    }
}
