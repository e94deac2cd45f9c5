package io.jarnetes.tests.kubernetes.comparison;

import io.jarnetes.tests.support.UpstreamPrograms;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A process of one of upstream's programs. It ends with this JVM at the latest. */
public final class UpstreamProcess implements AutoCloseable {

    private final Process process;

    /**
     * @param program its path among the {@link UpstreamPrograms}
     */
    public UpstreamProcess(String program, List<String> args, Path log) throws IOException {
        List<String> command = new ArrayList<>(args);
        command.addFirst(UpstreamPrograms.path(program).toString());
        process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    }

    /** Kills it, because an orderly stop can take a minute. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
