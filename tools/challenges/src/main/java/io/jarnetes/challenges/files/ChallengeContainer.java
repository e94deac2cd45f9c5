package io.jarnetes.challenges.files;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The container in which a lab runs challenges for its tools shell, as {@code
 * compose/image/challenge} describes it. The shell forwards one fixed set of ports, so only one
 * challenge can run there at a time.
 *
 * @param upFlags choose these ports
 * @param consoleAddress the host and port at which Docker publishes the console
 */
public record ChallengeContainer(List<String> upFlags, String consoleAddress) {

    /** The variable that gives the tools shell this container's host name. */
    public static final String HOST_VARIABLE = "JARNETES_CHALLENGE_HOST";

    /** Makes /etc/kubernetes in the tools shell lead to the challenge. */
    public static final String CONNECT_LINE = "/opt/lab/link-cluster\n";

    /** Whether a cluster in another container is in this one, which shares only /lab. */
    public static boolean mayRun(Path dir) {
        return dir.startsWith("/lab") && ChallengeFiles.isChallenge(dir);
    }

    /** Empty unless this process runs in that container. */
    public static Optional<ChallengeContainer> of(Map<String, String> env) {
        String flags = env.get("JARNETES_CHALLENGE_FLAGS");
        String console = env.get("JARNETES_CONSOLE_ADDRESS");
        return flags == null || console == null
                ? Optional.empty()
                : Optional.of(new ChallengeContainer(List.of(flags.split(" ")), console));
    }
}
