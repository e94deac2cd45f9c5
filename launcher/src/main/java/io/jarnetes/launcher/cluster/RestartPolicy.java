package io.jarnetes.launcher.cluster;

import io.jarnetes.launcher.ComponentStatus.State;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.launcher.directory.ChallengeFiles;
import io.jarnetes.launcher.directory.ExtraArgs;
import io.jarnetes.launcher.directory.MemberSlot;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Decides what becomes of a component that has ended by itself. Our programs have upstream's exit
 * statuses, which don't tell causes apart, so this goes by their messages.
 */
public final class RestartPolicy {

    static final String REMOVED = "permanently removed from the cluster";

    /** A disk that takes no writes, and damaged data. */
    private static final List<String> PERMANENT =
            List.of(
                    "no space left on device",
                    "disk quota exceeded",
                    "read-only file system",
                    "corrupt at offset",
                    "the database ends at entry",
                    "has no readable metadata record");

    /** The component had accepted its flags, files and ports, and failed later. */
    private static final List<String> AFTER_ITS_START =
            List.of(
                    "leaderelection lost",
                    "a fatal error",
                    "does not answer",
                    "refuses the api server");

    /** Errors about keys, certificates and members, which don't always name a file. */
    private static final Pattern DAMAGE =
            Pattern.compile(
                    "(?i)tls:|x509|\\bPEM\\b|certificate|private key|encryption|member|refuses the API server");

    private RestartPolicy() {}

    /**
     * Whether a component has refused the user's flags, as opposed to its data directory. Only a
     * new start can correct those flags.
     */
    public static boolean blamesFlags(UpOptions options, String component, String reason) {
        String program = MemberSlot.isName(component) ? "etcd" : component;
        // A challenge's flags aren't the user's, and a wrong one may be the task.
        if (options.components().args(program).isEmpty()
                || ChallengeFiles.isChallenge(options.dataDir())) {
            return false;
        }
        boolean damage =
                reason.contains(options.dataDir().toString())
                        || DAMAGE.matcher(reason).find()
                        || PERMANENT.stream().anyMatch(reason.toLowerCase(Locale.ROOT)::contains);
        return !damage || new ExtraArgs(options.components(), program).appearIn(reason);
    }

    /**
     * @param reason the component's last words
     * @param retries whether a component that refuses its flags, files or ports may do better
     *     later: it has accepted them before, or a person can repair them
     */
    static State next(String reason, boolean retries) {
        String text = reason.toLowerCase(Locale.ROOT);
        if (text.contains(REMOVED)) {
            return State.REMOVED;
        }
        if (PERMANENT.stream().anyMatch(text::contains)) {
            return State.FAILED;
        }
        return retries || AFTER_ITS_START.stream().anyMatch(text::contains)
                ? State.WAITING
                : State.FAILED;
    }
}
