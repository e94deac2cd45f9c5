package io.jarnetes.os;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/** What Linux and macOS have in common. */
abstract sealed class Unix implements Platform permits Linux, MacOs {

    @Override
    public String hostName() {
        return Libc.hostName();
    }

    @Override
    public ProcessBuilder process(List<String> command) {
        return new ProcessBuilder(command);
    }

    /** Java encodes it for the locale, and writes a question mark for each missing letter. */
    @Override
    public boolean canPass(String text) {
        return Charset.forName(System.getProperty("sun.jnu.encoding")).newEncoder().canEncode(text);
    }

    @Override
    public FileChannel openPrivate(Path file, Set<? extends OpenOption> options)
            throws IOException {
        return FileChannel.open(file, options, mode("rw-------"));
    }

    @Override
    public void createPrivateDirectories(Path directory) throws IOException {
        Files.createDirectories(directory, mode("rwx------"));
    }

    @Override
    public void makePrivate(Path directory) {
        try {
            Set<PosixFilePermission> allowed = Files.getPosixFilePermissions(directory);
            if (allowed.retainAll(PosixFilePermissions.fromString("rwx------"))) {
                Files.setPosixFilePermissions(directory, allowed);
            }
        } catch (IOException e) {
            // The files with secrets in it are private by themselves.
        }
    }

    private static FileAttribute<?> mode(String letters) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(letters));
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    }

    /** The link is relative, so it also works in a container, and after its folder has moved. */
    @Override
    public void linkToSibling(Path link, Path directory) throws IOException {
        Path part = link.resolveSibling(link.getFileName() + "." + ProcessHandle.current().pid());
        try {
            rename(
                    Files.createSymbolicLink(part, link.resolveSibling("").relativize(directory)),
                    link);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    @Override
    public List<String> arguments(List<String> given) {
        return given;
    }

    @Override
    public void useUnixText() {}

    /** {@code $SHELL} would be wrong for the sh scripts of somebody who logs in with fish. */
    @Override
    public UserShell shell() {
        return UserShell.ofCallers(1).stream().findFirst().orElse(UserShell.SH);
    }

    @Override
    public UserShell scriptShell() {
        return UserShell.SH;
    }

    @Override
    public String killCommand(long pid) {
        return "kill -9 " + pid;
    }

    @Override
    public List<String> withLowPriority(List<String> command) {
        return Stream.concat(Stream.of("nice", "-n", "19"), command.stream()).toList();
    }

    @Override
    public void leaveTerminal() throws IOException {
        Libc.newSession();
    }

    @Override
    public OptionalInt terminalColumns() {
        ProcessBuilder size = new ProcessBuilder("sh", "-c", "test -t 1 && stty size <&1 >&2");
        return columns(run(size.redirectOutput(Redirect.INHERIT)).orElse(""));
    }

    /**
     * @param size rows and columns, as stty prints them
     */
    static OptionalInt columns(String size) {
        String[] numbers = size.strip().split(" ", -1);
        boolean known = numbers.length == 2 && numbers[1].matches("[1-9][0-9]{0,5}");
        return known ? OptionalInt.of(Integer.parseInt(numbers[1])) : OptionalInt.empty();
    }

    @Override
    public boolean echo(boolean shown) {
        return run(new ProcessBuilder("stty", shown ? "echo" : "-echo")
                        .redirectInput(Redirect.INHERIT))
                .isPresent();
    }

    /** Returns what the command wrote to standard error; empty if it failed. */
    private static Optional<String> run(ProcessBuilder command) {
        try {
            Process process = command.start();
            String said =
                    new String(process.getErrorStream().readAllBytes(), StandardCharsets.US_ASCII);
            return process.waitFor() == 0 ? Optional.of(said) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    @Override
    public boolean requestStop(ProcessHandle process, Path folder) {
        return process.destroy();
    }

    @Override
    public void signal(ProcessHandle process, int number) {
        Libc.kill(process.pid(), number);
    }

    /** The request is a SIGTERM. */
    @Override
    public void listenForStop(Path folder, Runnable stop) {}
}
