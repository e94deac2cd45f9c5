package io.jarnetes.os;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** The operating system. */
public sealed interface Platform permits Unix, Windows {

    static Platform current() {
        return named(System.getProperty("os.name", ""));
    }

    /**
     * @param system as in Java's {@code os.name}. The BSDs get macOS's calls, which they share.
     */
    static Platform named(String system) {
        if (system.equals("Linux")) {
            return new Linux();
        }
        return system.startsWith("Windows") ? new Windows() : new MacOs();
    }

    /** Go's name, which upstream's programs print: linux, darwin or windows. */
    String name();

    /** The machine's name, like Go's {@code os.Hostname}. Java's own way would wait for DNS. */
    String hostName();

    /** The type of the JDK's key store with the system's CAs; empty where files hold them. */
    Optional<String> authorityStore();

    /** Prepares a program that will get exactly these words; the first one is its name. */
    ProcessBuilder process(List<String> command);

    /** Whether Java can give this text to another program unchanged, as a word or variable. */
    boolean canPass(String text);

    /** Whether containers can share this machine's kernel, as real workers do. */
    boolean runsContainers();

    /** Opens a file. If that creates it, only its owner can read it. */
    FileChannel openPrivate(Path file, Set<? extends OpenOption> options) throws IOException;

    /** Creates an empty file that only its owner can read; it must not exist. */
    default void createPrivate(Path file) throws IOException {
        openPrivate(file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)).close();
    }

    /**
     * Creates a directory and its parents for their owner alone; existing ones stay as they are.
     */
    void createPrivateDirectories(Path directory) throws IOException;

    /**
     * Takes all permissions on a directory from everybody but its owner. It stays as it is on a
     * file system without permissions, and if only another user may change them.
     */
    void makePrivate(Path directory);

    /** Renames a file or directory, and replaces a file with the new name in one step. */
    void rename(Path from, Path to) throws IOException;

    /** Creates or replaces a link to a directory beside it. That needs no special permissions. */
    void linkToSibling(Path link, Path directory) throws IOException;

    /** Makes creations, renames and deletions in a directory durable. */
    void syncDirectory(Path directory) throws IOException;

    /**
     * @param channel of the same file; its owner closes it after the result
     */
    SystemFile systemFile(Path file, FileChannel channel, boolean writable) throws IOException;

    /** The program's arguments as they were typed, where Java's launcher has changed them. */
    List<String> arguments(List<String> given);

    /**
     * Makes this process end its lines with LF, and write UTF-8 into pipes and files, as Go's
     * programs do everywhere. Call it before anything is printed.
     */
    void useUnixText();

    /** The shell from which this process was started, or else the system's usual one. */
    UserShell shell();

    /** The shell whose scripts this system runs like programs. */
    UserShell scriptShell();

    /** The command with which a user kills a process. */
    String killCommand(long pid);

    /** Makes a command run only on idle processors. This process may lose its priority too. */
    List<String> withLowPriority(List<String> command);

    /**
     * Lets this process outlive its terminal, and keeps that terminal's Ctrl-C from it. Java must
     * have started it, with all its standard streams redirected.
     */
    void leaveTerminal() throws IOException;

    /** The width of the terminal on standard output; empty for a pipe or a file. */
    OptionalInt terminalColumns();

    /** Shows or hides what is typed; returns whether standard input is a terminal. */
    boolean echo(boolean shown);

    /**
     * Asks a process to stop in order; returns false if we may not.
     *
     * @param folder where the process {@link #listenForStop listens}
     */
    boolean requestStop(ProcessHandle process, Path folder);

    /** Passes on a signal that this process has received, unless the other one gets it anyway. */
    void signal(ProcessHandle process, int number);

    /** Calls {@code stop} when another process requests it, unless that arrives as a signal. */
    void listenForStop(Path folder, Runnable stop);
}
