package io.jarnetes.etcd.storage.bbolt;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.tests.support.PatchedClasses;
import io.jarnetes.tests.support.Seeds;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Compares a Db with a model, also with a planted fault that the comparison must find. */
@Tag("random")
class DbModelTest {
    @TempDir Path directory;

    @TestFactory
    Stream<DynamicTest> transactionsAndReaders() {
        return Seeds.of(20, seed -> ModelRun.run(directory, seed));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the failed run leaves its file open")
    void aPageThatIsFreedTooEarlyIsFound() throws Exception {
        // With this fault, freed pages are reused although readers may still need them.
        ClassLoader planted = PatchedClasses.returningFalse(Freelist.class.getName(), "reachable");
        Method run =
                planted.loadClass(ModelRun.class.getName())
                        .getMethod("run", Path.class, long.class);
        assertThatThrownBy(
                        () -> {
                            for (long seed = 1; seed <= 10; seed++) {
                                run.invoke(null, Files.createTempDirectory(directory, "p"), seed);
                            }
                        })
                .isInstanceOf(InvocationTargetException.class);
    }
}
