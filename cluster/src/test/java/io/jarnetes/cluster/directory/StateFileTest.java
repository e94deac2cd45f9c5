package io.jarnetes.cluster.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.state.ClusterState;
import io.jarnetes.cluster.state.Event;
import io.jarnetes.cluster.state.Phase;
import io.jarnetes.os.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StateFileTest {

    private static final Event LAUNCHED =
            new Event.Launched(new ClusterState.Access("export A=1\n", 1, "secret"));

    @TempDir Path home;
    private final List<String> notices = new ArrayList<>();

    private Path dir() {
        return home.resolve("data");
    }

    @Test
    void theVariablesExistOnlyWhileItIsReady() {
        Path env = DataDirectory.envFile(dir());
        try (DataDirectory directory = DataDirectory.open(dir())) {
            StateWriter state = directory.begin(notices::add);
            state.apply(LAUNCHED);
            assertThat(env).doesNotExist();
            state.apply(new Event.BecameReady());
            assertThat(env).hasContent("export A=1");
            state.apply(new Event.VariablesChanged("export A=2\n"));
            assertThat(env).hasContent("export A=2");
            assertThat(StateFile.live(dir())).contains(state.current());
            state.apply(new Event.StopBegan());
            assertThat(env).doesNotExist();
        }
    }

    @Test
    void theStateOfAKilledProcessIsNotTheNextHolders() {
        try (DataDirectory killed = DataDirectory.open(dir())) {
            StateWriter state = killed.begin(notices::add);
            killed.remember(ClusterSpec.usual(dir()), Ports.NONE, null);
            state.apply(LAUNCHED);
            state.apply(new Event.BecameReady());
        }
        assertThat(StateFile.live(dir())).isEmpty();
        try (DataDirectory _ = DataDirectory.open(dir())) {
            assertThat(StateFile.live(dir()).orElseThrow().phase()).isEqualTo(Phase.PREPARING);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "{}", "[1", "{\"phase\": \"A_LATER_ONE\"}"})
    void aDamagedFileCountsAsMissing(String text) throws IOException {
        Files.writeString(home.resolve(StateFile.FILE), text);
        assertThat(StateFile.read(home)).isEqualTo(ClusterState.NONE);
    }

    @Test
    void aDiskThatTakesNoNewFileStillTakesTheError() throws IOException {
        try (DataDirectory directory = DataDirectory.open(dir())) {
            StateWriter state = directory.begin(notices::add);
            state.apply(LAUNCHED);
            Files.createDirectories(dir().resolve("jarnetes.state.part/in-the-way"));
            state.apply(new Event.Stalled("x".repeat(8000), 0));
            assertThat(StateFile.read(dir())).isEqualTo(state.current());
            assertThat(notices).isEmpty();

            state.apply(new Event.Stalled("x".repeat(80_000), 0));
            state.retry();
            assertThat(notices).singleElement().asString().contains("`status` can't show");
            Folders.delete(dir().resolve("jarnetes.state.part"));
            state.retry();
            assertThat(StateFile.read(dir())).isEqualTo(state.current());
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a folder with open files can't be moved")
    void nothingIsWrittenIntoTheDirectoryThatHasTakenItsPlace() throws IOException {
        try (DataDirectory directory = DataDirectory.open(dir())) {
            StateWriter state = directory.begin(notices::add);
            Files.delete(dir().resolve(StateFile.FILE));
            Files.delete(dir().resolve(LockHolder.FILE));
            assertThat(directory.isGone()).as("with single files deleted").isFalse();

            Files.move(dir(), home.resolve("moved"));
            assertThat(directory.isGone()).isTrue();
            Files.createDirectory(dir());
            Files.createFile(dir().resolve(DirectoryLock.FILE));
            Files.writeString(dir().resolve(LockHolder.FILE), "another's");
            assertThat(directory.isGone()).isTrue();
            state.apply(LAUNCHED);
        }
        assertThat(dir().toFile().list()).containsOnly(DirectoryLock.FILE, LockHolder.FILE);
    }
}
