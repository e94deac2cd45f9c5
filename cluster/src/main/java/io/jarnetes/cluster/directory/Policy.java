package io.jarnetes.cluster.directory;

import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.os.UserShell;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What commands say and do about damage in a data directory. A tool that breaks a cluster on
 * purpose has a policy of its own, so that the damage is neither explained nor undone.
 */
public interface Policy {

    Policy USUAL = new Policy() {};

    /** Whether messages may point at the cause of damage. */
    default boolean explains() {
        return true;
    }

    /** The end of an error message: this cure, or a substitute. */
    default String cure(String cure) {
        return cure;
    }

    default String recommend(String command) {
        return cure("run `" + command + "`");
    }

    /**
     * Whether the cluster is meant to work. Only then does a start repair files, and a restore
     * insist on readiness.
     */
    default boolean expectsHealth() {
        return true;
    }

    /**
     * Whether a tool has made the directory and chosen the flags. Then the user isn't blamed for
     * either, a failed first start deletes nothing, and connected shells get {@link
     * DataDirectory#VARIABLE}.
     */
    default boolean isManaged() {
        return false;
    }

    /** Whether the API server may call webhooks and other servers. */
    default boolean allowsCalls() {
        return true;
    }

    /** Why {@code member mend} is refused; empty if it is allowed. */
    default Optional<String> refusesMend() {
        return Optional.empty();
    }

    /** The {@link StoppedFile}; empty if each start runs all components. */
    default Optional<Path> stoppedFile() {
        return Optional.empty();
    }

    /** The error of a command that needs a running control plane. */
    default String nothingRuns(Path dir) {
        return "no control plane is ready on %s; start one with `jarnetes up --data-dir %s`"
                .formatted(dir, ShellSyntax.current().quoted(dir));
    }

    /**
     * How a lab's tools shell reaches the container that runs the cluster.
     *
     * @param hostVariable the environment variable with its host name
     */
    record Container(String hostVariable, String howToStop) {}

    default Container container() {
        return new Container("JARNETES_UP_HOST", "stop the container");
    }

    /** The lines that follow the exports when a shell is connected. */
    default String shellLines(UserShell shell) {
        return "";
    }
}
