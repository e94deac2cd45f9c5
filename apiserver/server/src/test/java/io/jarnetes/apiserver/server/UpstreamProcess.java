package io.jarnetes.apiserver.server;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A process of one of upstream's programs. It ends with this JVM at the latest. */
public final class UpstreamProcess implements AutoCloseable {

    private final Process process;

    /**
     * @param program its path below {@code $JARNETES_PEERS}
     */
    public UpstreamProcess(String program, List<String> args, Path log) throws IOException {
        String peers = System.getenv("JARNETES_PEERS");
        if (peers == null) {
            throw new IllegalStateException(
                    "JARNETES_PEERS isn't set: run `hack/test --only kubernetes`, or"
                            + " `hack/lib/peers .cache/peers` and set it to that folder's absolute"
                            + " path");
        }
        List<String> command = new ArrayList<>(args);
        command.addFirst(Path.of(peers, program).toString());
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
