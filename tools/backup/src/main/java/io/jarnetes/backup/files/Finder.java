package io.jarnetes.backup.files;

import io.jarnetes.backup.InspectException;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.os.Folders;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/** Looks for snapshots and members in a file, a folder or a pipe. */
record Finder(Contents contents, Unpacker unpacker) {

    void search(Path source, String name, CompletableFuture<Void> stop) {
        try {
            if (Backup.isStream(source)) {
                stream(source, name, stop);
            } else if (Files.isDirectory(source)) {
                folder(source, name);
            } else {
                unpacker.file(name, source, true);
            }
        } catch (IOException e) {
            throw new InspectException(Sentence.of(e), e);
        }
    }

    /** Nothing interrupts the read of a silent pipe, so Ctrl-C leaves its thread behind. */
    private void stream(Path source, String name, CompletableFuture<Void> stop) {
        CompletableFuture<Void> read =
                CompletableFuture.runAsync(
                        () -> {
                            try (InputStream in = Backup.stream(source)) {
                                unpacker.stream(name, in);
                            } catch (IOException e) {
                                throw new InspectException(Sentence.of(e), e);
                            }
                        },
                        task -> Thread.ofPlatform().daemon().start(task));
        try {
            CompletableFuture.anyOf(read, stop).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
        if (stop.isDone()) {
            throw new InspectException("interrupted");
        }
    }

    private void folder(Path dir, String name) throws IOException {
        List<Path> children;
        try (Stream<Path> all = Folders.list(dir)) {
            children = all.sorted().toList();
        }
        member(dir, name);
        member(dir.resolve("member"), name + "/member");
        for (Path child : children) {
            String inner = Unpacker.inside(name, String.valueOf(child.getFileName()));
            member(child.resolve("member"), inner + "/member");
            if (Files.isDirectory(child) && !Files.isReadable(child)) {
                contents.refuse(inner, new InspectException(inner + ": permission denied"));
            }
        }
        if (contents.members.values().stream()
                .anyMatch(member -> !member.root().startsWith(name + "/"))) {
            return;
        }
        for (Path child : children) {
            String inner = Unpacker.inside(name, String.valueOf(child.getFileName()));
            if (Unpacker.SEGMENT.matcher(inner).matches()) {
                contents.members.put(name, new Contents.Found(name, null, dir, false));
            } else if (Files.isRegularFile(child)) {
                file(child, inner);
            }
        }
    }

    private void file(Path file, String name) {
        try {
            if (Files.size(file) > 0 || FileKind.EMPTY.mayBeBackup(name, false, true)) {
                unpacker.file(name, file, false);
            }
        } catch (IOException e) {
            contents.failures.put(
                    name, new InspectException(Sentence.of(e).replace(file.toString(), name), e));
        }
    }

    /** A folder that we may not enter counts too, so that the error names the permission. */
    private void member(Path dir, String name) {
        Path database = dir.resolve("snap").resolve("db");
        Path wal = dir.resolve("wal");
        boolean lost = Files.notExists(database) || Files.isRegularFile(dir.resolve("snap"));
        if (Files.isDirectory(dir) && (!lost || Files.isDirectory(wal))) {
            contents.members.put(
                    name, new Contents.Found(name, lost ? null : database, wal, false));
        }
    }
}
