package io.jarnetes.os;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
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

    @Override
    public String name() {
        return "windows";
    }

    @Override
    public boolean runsContainers() {
        return false;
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
