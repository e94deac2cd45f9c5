package io.jarnetes.cluster.state;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A process ID and, on Linux, its PID namespace: outside its container, a process has another ID.
 *
 * @param pid 0 if it isn't known
 */
public record ProcessId(long pid, String namespace) {

    private static final Path NAMESPACE = Path.of("/proc/self/ns/pid");

    public static ProcessId current() {
        return new ProcessId(ProcessHandle.current().pid(), ownNamespace());
    }

    private static String ownNamespace() {
        try {
            return Files.readSymbolicLink(NAMESPACE).toString();
        } catch (IOException | UnsupportedOperationException e) {
            return "";
        }
    }

    /** Reads what {@link #text} wrote. */
    public static ProcessId parse(String text) {
        int space = text.indexOf(' ');
        String pid = space < 0 ? text : text.substring(0, space);
        return pid.matches("[0-9]{1,18}")
                ? new ProcessId(Long.parseLong(pid), space < 0 ? "" : text.substring(space + 1))
                : new ProcessId(0, "");
    }

    public String text() {
        return (pid + " " + namespace).strip();
    }

    /**
     * Whether the process is in another PID namespace than the caller, such as that of another
     * container.
     */
    public boolean elsewhere() {
        return pid != 0 && !namespace.equals(ownNamespace());
    }

    /** The running process; empty if it has ended or isn't visible from here. */
    public Optional<ProcessHandle> handle() {
        return pid == 0 || elsewhere() ? Optional.empty() : ProcessHandle.of(pid);
    }
}
