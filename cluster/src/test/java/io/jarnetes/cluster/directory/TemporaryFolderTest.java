package io.jarnetes.cluster.directory;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchService;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class TemporaryFolderTest {
    private static final long NO_PROCESS = 999_999_999;

    @TempDir Path dir;

    /** Keeps a key until it is killed. */
    static final class Holder {
        public static void main(String[] args) throws IOException {
            try (TemporaryFolder folder = new TemporaryFolder(Map.of("TMPDIR", args[0]))) {
                System.out.println(folder.newFile("key").getFileName());
                var _ = System.in.read();
            }
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aKilledProcessLeavesNothing() throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classes = System.getProperty("java.class.path");
        Process holder =
                new ProcessBuilder(java, "-cp", classes, Holder.class.getName(), dir.toString())
                        .start();
        try {
            assertThat(holder.inputReader().readLine()).isEqualTo("key");
            assertThat(dir).isNotEmptyDirectory();
            // Process.destroyForcibly would also close the input, and so allow an orderly end.
            holder.toHandle().destroyForcibly();
            awaitEmpty();
        } finally {
            holder.destroyForcibly();
        }
    }

    private void awaitEmpty() throws Exception {
        try (WatchService changes = dir.getFileSystem().newWatchService()) {
            dir.register(changes, StandardWatchEventKinds.ENTRY_DELETE);
            if (Copies.children(dir).findAny().isPresent()) {
                var _ = changes.poll(2, TimeUnit.MINUTES);
            }
        }
        assertThat(dir).isEmptyDirectory();
    }

    @Test
    void theNextFolderDeletesOnlyAbandonedOnes() throws IOException {
        Path abandoned = folderOf(NO_PROCESS);
        Path running = folderOf(ProcessHandle.current().pid());
        Path inAnotherContainer = folderOf(NO_PROCESS);
        Path users = Files.createDirectory(dir.resolve("jarnetes-1-notes.part"));
        try (FileChannel channel =
                        FileChannel.open(
                                inAnotherContainer.resolve("lock"), StandardOpenOption.WRITE);
                FileLock _ = channel.lock();
                TemporaryFolder folder = TemporaryFolder.beside(dir.resolve("file"))) {
            folder.newFile("key");
            assertThat(abandoned).doesNotExist();
        }
        assertThat(Copies.children(dir))
                .containsExactlyInAnyOrder(running, inAnotherContainer, users);
    }

    private Path folderOf(long pid) throws IOException {
        Path folder = dir.resolve("jarnetes-" + pid + "-" + UUID.randomUUID() + ".part");
        Files.createFile(Files.createDirectory(folder).resolve("lock"));
        return folder;
    }
}
