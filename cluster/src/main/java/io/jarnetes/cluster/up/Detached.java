package io.jarnetes.cluster.up;

import io.jarnetes.base.Failure;
import io.jarnetes.base.Heap;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.Logs;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.directory.StateFile;
import io.jarnetes.cluster.state.ClusterState;
import io.jarnetes.cluster.state.Phase;
import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.os.Platform;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * {@code up --detach}: runs the same command in a second process, with the same JVM flags, and
 * shows that one's output until it is ready. The output goes to a file, so that the JVM's last
 * words are kept too.
 */
public final class Detached {

    /** The variables from which every JVM takes further options. */
    public static final List<String> OPTION_VARIABLES =
            List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    private static final String PROPERTY = "jarnetes.detached";

    /** The exit status of {@code -XX:+ExitOnOutOfMemoryError}. */
    private static final int OUT_OF_MEMORY = 3;

    private static final String ERROR = "up: ";
    private static final long LOOK_NANOS = 20_000_000;

    private final Path dir;
    private final Policy policy;
    private final Path log;
    private final Invocation invocation;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final ClusterState.Run earlierRun;
    private long shownBytes;
    private boolean shownError;

    public Detached(Path dir, Policy policy, Invocation invocation) {
        this.dir = dir;
        this.policy = policy;
        this.log = log(dir);
        this.invocation = invocation;
        this.earlierRun = StateFile.read(dir).run();
    }

    public interface Pipe {
        InputStream open() throws IOException;
    }

    static Path log(Path dir) {
        return new Logs(DataDirectory.logs(dir)).file("up");
    }

    /** Where the next line of the second process will be in its log. */
    static long logBytes(Path dir) {
        return log(dir).toFile().length();
    }

    /** Whether this is the second process. */
    public static boolean isThisProcess() {
        return System.getProperty(PROPERTY) != null;
    }

    /**
     * Returns 0 when the control plane is ready, 1 when it waits for a repair, and otherwise the
     * status with which it ended. The invocation learns the kind of failure then.
     *
     * @param pipe the source of {@code --from}, if only this process can read it
     */
    public int start(@Nullable Pipe pipe) throws IOException {
        if (ProcessHandle.current().pid() == 1) {
            throw new UserException(
                    "--detach would end this container; give that flag to docker instead");
        }
        UpProcess.stopIfLeftBehind(dir, invocation.out()::println, invocation.stop());
        // The log of a control plane that runs must stay, and a foreign folder must get none.
        try (DataDirectory directory = DataDirectory.open(dir, policy)) {
            Files.createDirectories(directory.logs());
            Files.write(log, new byte[0]);
        }

        try (InputStream output = Files.newInputStream(log)) {

            Process process = builder(pipe != null).start();
            if (pipe == null) {
                process.getOutputStream().close();
            } else {
                Thread.ofPlatform().daemon().start(() -> feed(pipe, process));
            }
            return follow(process, output);
        }
    }

    private void feed(Pipe pipe, Process process) {
        try (OutputStream out = process.getOutputStream();
                InputStream in = pipe.open()) {
            in.transferTo(out);
        } catch (FileNotFoundException e) {
            invocation.err().println(ERROR + Sentence.of(e));
        } catch (IOException e) {
            // The second process reports what is wrong with the part that it got.
        }
    }

    private ProcessBuilder builder(boolean piped) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(
                List.of(
                        "-D" + PROPERTY + "=true",
                        "-Dstdout.encoding=UTF-8",
                        "-Dstderr.encoding=UTF-8"));
        String path = System.getProperty("java.class.path");
        command.addAll(
                path.contains(File.pathSeparator)
                        ? List.of("-cp", path, "io.jarnetes.launcher.Launcher")
                        : List.of("-jar", path));
        command.add("up");
        command.addAll(invocation.args());
        if (piped) {
            command.add("--from=-");
        }
        ProcessBuilder builder = Platform.current().process(command);
        // The JVM has added these variables to its flags already.
        OPTION_VARIABLES.forEach(builder.environment()::remove);
        builder.environment().put(CommandName.VARIABLE, CommandName.of(invocation.env()).text());
        return builder.redirectErrorStream(true).redirectOutput(Redirect.appendTo(log.toFile()));
    }

    private int follow(Process process, InputStream output) throws IOException {
        while (true) {
            boolean ended = !process.isAlive();
            boolean interrupted = invocation.stop().isDone();
            ClusterState state = stateOf(process).orElse(null);
            if (state != null) {
                byte[] lines = output.readAllBytes();
                // Errors may have begun while the lines were read.
                show(
                        lines,
                        lines.length == 0
                                ? 0
                                : stateOf(process).orElse(state).outcome().errorsFrom());
            }
            if (ended) {
                // Before it has a state, a start prints nothing but its error.
                show(output.readAllBytes(), 0);
                return reportEnd(process.exitValue(), state);
            }
            if (interrupted) {
                Platform.current().requestStop(process.toHandle(), dir);
            } else if (state != null && state.outcome().announced() && !state.phase().hasEnded()) {
                return state.phase() == Phase.STALLED ? 1 : 0;
            }
            LockSupport.parkNanos(LOOK_NANOS);
        }
    }

    /** In a container, an earlier process may have had the same ID. */
    private Optional<ClusterState> stateOf(Process process) {
        return Optional.of(StateFile.read(dir))
                .filter(state ->
                        state.process().pid() == process.pid() && !state.run().equals(earlierRun));
    }

    private int reportEnd(int status, @Nullable ClusterState state) {
        Failure error = state == null ? null : state.outcome().error();
        invocation
                .failures()
                .accept(error == null ? new Failure(Failure.Kind.OTHER, "`up` has ended") : error);
        if (!shownError && invocation.stop().isDone()) {
            invocation.err().println(ERROR + "interrupted; the control plane has stopped");
        } else if (!shownError) {
            invocation
                    .err()
                    .printf(
                            "%sthe control plane has ended with status %d; its logs are in %s%n",
                            ERROR, status, DataDirectory.logs(dir));
        }
        if (status == OUT_OF_MEMORY) {
            invocation
                    .err()
                    .println(ERROR + LastEnd.lackOfMemory(dir, Heap.ofThisProcess().sizeBytes()));
        }
        return Math.max(1, status);
    }

    /** Prints the complete lines. */
    private void show(byte[] output, long errorsFrom) {
        for (byte next : output) {
            shownBytes++;
            if (next != '\n') {
                line.write(next);
                continue;
            }
            String text = line.toString(StandardCharsets.UTF_8);
            line.reset();
            // An empty line before the errors still belongs to the output.
            shownError |= shownBytes - 1 > errorsFrom;
            (shownError ? invocation.err() : invocation.out()).println(text);
        }
    }
}
