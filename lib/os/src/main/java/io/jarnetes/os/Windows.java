package io.jarnetes.os;

import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/** Windows 10 and newer. */
final class Windows implements Platform {

    /**
     * Virus scanners and indexers open new files for a moment, and nothing open can be replaced.
     */
    private static final int RENAME_TRIES = 100;

    private static final long RENAME_PAUSE_NANOS = 20_000_000;
    private static final long STOP_POLL_NANOS = 200_000_000;

    /**
     * A shell, our launcher's cmd, and the java.exe that some installers put before the real one.
     */
    private static final int CALLERS = 3;

    @Override
    public String name() {
        return "windows";
    }

    @Override
    public Optional<String> authorityStore() {
        return Optional.of("Windows-ROOT");
    }

    @Override
    public boolean runsContainers() {
        return false;
    }

    @Override
    public String hostName() {
        return Kernel32.hostName();
    }

    @Override
    public ProcessBuilder process(List<String> command) {
        return new ProcessBuilder(WindowsWords.quoted(command));
    }

    @Override
    public boolean canPass(String text) {
        return true;
    }

    @Override
    public FileChannel openPrivate(Path file, Set<? extends OpenOption> options)
            throws IOException {
        if (Files.exists(file)) {
            return FileChannel.open(file, options);
        }
        OwnerAcl acl = OwnerAcl.ofFile();
        FileChannel channel = FileChannel.open(file, options, acl);
        try {
            acl.replace(file);
            return channel;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    @Override
    public void createPrivateDirectories(Path directory) throws IOException {
        Path parent = directory.toAbsolutePath().getParent();
        if (parent == null || Files.isDirectory(directory)) {
            return;
        }
        createPrivateDirectories(parent);
        OwnerAcl acl = OwnerAcl.ofDirectory();
        try {
            acl.replace(Files.createDirectory(directory, acl));
        } catch (FileAlreadyExistsException e) {
            // Members that start together create their common parent together.
            if (!Files.isDirectory(directory)) {
                throw e;
            }
        }
    }

    @Override
    public void makePrivate(Path directory) {
        try {
            OwnerAcl acl = OwnerAcl.ofDirectory();
            // The list names only this user, so it would lock another owner out.
            if (Files.getOwner(directory).equals(acl.value().getFirst().principal())) {
                acl.replace(directory);
            }
        } catch (IOException e) {
            // The files with secrets in it are private by themselves.
        }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        for (int tries = 1; ; tries++) {
            try {
                Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
                return;
            } catch (FileSystemException e) {
                if (e instanceof NoSuchFileException || tries == RENAME_TRIES) {
                    throw e;
                }
                LockSupport.parkNanos(RENAME_PAUSE_NANOS);
            }
        }
    }

    /**
     * Creates a junction, because symbolic links need an administrator. Java has no call for that.
     */
    @Override
    public void linkToSibling(Path link, Path directory) throws IOException {
        Files.deleteIfExists(link);
        ProcessBuilder mklink =
                new ProcessBuilder(
                                "cmd",
                                "/d",
                                "/v:off",
                                "/c",
                                "mklink",
                                "/J",
                                "\"%LINK%\"",
                                "\"%TARGET%\"")
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        // cmd expands a variable only once, so a percent sign in a path stays text.
        mklink.environment().put("LINK", link.toString());
        mklink.environment().put("TARGET", directory.toString());
        if (mklink.start().onExit().join().exitValue() != 0) {
            throw new FileSystemException(link.toString(), null, "mklink has failed");
        }
    }

    /**
     * Java can't open a directory here. NTFS logs changes of names in the order of their making.
     */
    @Override
    public void syncDirectory(Path directory) {}

    @Override
    public SystemFile systemFile(Path file, FileChannel channel, boolean writable) {
        return new WindowsFile(channel);
    }

    /** java.exe drops the letters that the system's code page lacks, and expands wildcards. */
    @Override
    public List<String> arguments(List<String> given) {
        return afterProgram(Kernel32.commandLine(), given);
    }

    /**
     * The words after the jar or the main class; {@code given} if these are in an argument file.
     */
    static List<String> afterProgram(List<String> line, List<String> given) {
        for (int i = 1; i < line.size() && !line.get(i).startsWith("@"); i++) {
            if (line.get(i - 1).equals("-jar") || line.get(i).startsWith("io.jarnetes.")) {
                return line.subList(i + 1, line.size());
            }
        }
        return given;
    }

    @Override
    public void useUnixText() {
        System.setProperty("line.separator", "\n");
        try {
            // The JDK has read the property already. The jar's manifest opens this field.
            Field separator = System.class.getDeclaredField("lineSeparator");
            if (separator.trySetAccessible()) {
                separator.set(null, "\n");
            }
        } catch (ReflectiveOperationException e) {
            // A later Java may keep it elsewhere; lines then end as is usual on Windows.
        }
        if (!Kernel32.isConsole(Kernel32.STD_OUTPUT_HANDLE)) {
            System.setOut(new PrintStream(System.out, true, StandardCharsets.UTF_8));
        }
        if (!Kernel32.isConsole(Kernel32.STD_ERROR_HANDLE)) {
            System.setErr(new PrintStream(System.err, true, StandardCharsets.UTF_8));
        }
    }

    @Override
    public UserShell shell() {
        return typedIn(UserShell.ofCallers(CALLERS));
    }

    /** cmd also runs our launchers for other shells, so it counts only if there is no other. */
    static UserShell typedIn(List<UserShell> callers) {
        return callers.stream()
                .filter(shell -> shell != UserShell.CMD)
                .findFirst()
                .orElse(callers.isEmpty() ? UserShell.POWERSHELL : UserShell.CMD);
    }

    @Override
    public UserShell scriptShell() {
        return UserShell.CMD;
    }

    /** Git's bash would take {@code /f} for a path. */
    @Override
    public String killCommand(long pid) {
        return "taskkill -f -pid " + pid;
    }

    /** Children inherit the class of priority. */
    @Override
    public List<String> withLowPriority(List<String> command) {
        Kernel32.lowerPriority();
        return command;
    }

    /** Java gives such a process a console of its own, which has no window. */
    @Override
    public void leaveTerminal() {}

    @Override
    public OptionalInt terminalColumns() {
        return Kernel32.columns();
    }

    @Override
    public boolean echo(boolean shown) {
        return Kernel32.echo(shown);
    }

    /** There is no signal that one process could send to another, so the request is a file. */
    @Override
    public boolean requestStop(ProcessHandle process, Path folder) {
        try {
            Files.writeString(stopFile(process, folder), "");
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** A console sends Ctrl-C, and its own end, to all of its processes. */
    @Override
    public void signal(ProcessHandle process, int number) {}

    @Override
    public void listenForStop(Path folder, Runnable stop) {
        var request = stopFile(ProcessHandle.current(), folder).toFile();
        // An earlier process with this ID may have left one.
        request.delete();
        Thread.ofPlatform()
                .daemon()
                .name("stop-requests")
                .start(() -> {
                    while (!request.delete()) {
                        LockSupport.parkNanos(STOP_POLL_NANOS);
                    }
                    stop.run();
                });
    }

    private static Path stopFile(ProcessHandle process, Path folder) {
        return folder.resolve("stop-" + process.pid());
    }
}
