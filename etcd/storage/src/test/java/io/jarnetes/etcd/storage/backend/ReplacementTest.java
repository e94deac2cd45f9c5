package io.jarnetes.etcd.storage.backend;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.storage.bbolt.Options;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.disk.SimulatedDisk;
import io.jarnetes.etcd.storage.disk.WindowsDisk;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ReplacementTest {

    private static final Path FOLDER = Path.of("/snap");
    private static final byte[] KEY = {1};

    private static Backend open(Disk disk) {
        return Backend.open(
                new WindowsDisk(disk),
                FOLDER.resolve("db"),
                Options.DEFAULTS,
                BackendOptions.defaults());
    }

    private static Backend filled(Disk disk) {
        disk.createDirectories(FOLDER);
        disk.syncDirectory(Path.of("/"));
        Backend backend = open(disk);
        backend.put(Bucket.KEY, KEY, KEY);
        backend.commit();
        disk.syncDirectory(FOLDER);
        return backend;
    }

    @Test
    void onWindowsTheOldFileStaysForItsReaders() {
        SimulatedDisk disk = new SimulatedDisk();
        try (Backend backend = filled(disk)) {
            try (View before = backend.view()) {
                backend.defrag();
                backend.defrag();
                backend.put(Bucket.KEY, new byte[] {2}, new byte[1 << 20]);
                assertThat(backend.commit()).isTrue();
                assertThat(before.get(Bucket.KEY, KEY)).isEqualTo(KEY);
            }
            assertThat(disk.list(FOLDER)).containsExactly("db");
        }
    }

    @Test
    void aPowerFailureAtAnyStepLosesNothing() {
        for (int step = 0; ; step++) {
            for (int seed = 0; seed < 8; seed++) {
                SimulatedDisk disk = new SimulatedDisk();
                Backend backend = filled(disk);
                disk.crashAfter(step);
                try {
                    backend.defrag();
                } catch (RuntimeException e) {
                    assertThat(disk.crashed()).as("%s", e).isTrue();
                }
                if (!disk.crashed()) {
                    assertThat(step).isGreaterThan(5);
                    return;
                }
                SimulatedDisk after = disk.crash(new SplittableRandom(seed));
                try (Backend again = open(after)) {
                    assertThat(again.get(Bucket.KEY, KEY))
                            .as("step %s, seed %s", step, seed)
                            .isEqualTo(KEY);
                    assertThat(after.list(FOLDER)).containsExactly("db");
                }
            }
        }
    }
}
