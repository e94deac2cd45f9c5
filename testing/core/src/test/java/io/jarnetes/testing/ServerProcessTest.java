package io.jarnetes.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests the communication with the process; a shell script takes its place. */
@EnabledOnOs({OS.LINUX, OS.MAC})
class ServerProcessTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private static ServerProcess shell(String script) {
        return ServerProcess.start(List.of("sh", "-c", script), LIMIT);
    }

    @Test
    void commandsAreAnswered() {
        try (ServerProcess server =
                shell(
                        """
                        echo "waiting for etcd"
                        echo "ready in 1.00 s"
                        read -r command; echo "something else"; echo "ok $command"
                        read -r command; echo "error $command: there is none"
                        cat
                        """)) {
            server.awaitReady(LIMIT);
            server.command("save a", LIMIT);
            assertThatThrownBy(() -> server.command("reset b", LIMIT))
                    .isInstanceOf(JarnetesException.class)
                    .hasMessage("reset b: there is none");
        }
    }

    @Test
    void anAnswerInTheMiddleOfAWarningIsFound() {
        try (ServerProcess server =
                shell(
                        """
                        printf 'VM warn' >&2; echo ready in 0 s
                        read -r command; printf ing >&2; echo "| result"; echo "ok $command"
                        """)) {
            assertThat(server.command("token a/b", LIMIT)).containsExactly("result");
        }
    }

    @Test
    void resultsStayOutOfErrorsAndAnOlderRuntimeIsNamed() {
        try (ServerProcess server =
                shell(
                        """
                        echo ready in 0 s
                        read -r command; echo "| secret"; echo a notice; echo "ok $command"
                        read -r command; echo "error $command: unknown command; the commands are"
                        """)) {
            assertThat(server.command("token a/b", LIMIT)).containsExactly("secret");
            assertThatThrownBy(() -> server.command("compact", LIMIT))
                    .hasMessageStartingWith(
                            "compact: the control plane is older than this library");
            assertThatThrownBy(() -> server.command("compact", LIMIT))
                    .hasMessageContaining("a notice")
                    .hasMessageNotContaining("secret");
        }
    }

    /** {@code cat} ends when its input is closed; nobody kills it. */
    @Test
    void theProcessEndsWithItsInput() {
        ServerProcess server = shell("echo ready in 0 s; exec cat");
        ProcessHandle process = ProcessHandle.of(server.pid()).orElseThrow();
        server.close();
        assertThat(process.isAlive()).isFalse();
    }

    @Test
    void errorsContainTheLastOutput() {
        assertThatThrownBy(() -> shell("echo up: the disk is full >&2; exit 1"))
                .hasMessageStartingWith("the control plane has ended; its last output:")
                .hasMessageEndingWith("\n  up: the disk is full");
        try (ServerProcess server = shell("echo waiting for etcd; echo up: no port is free")) {
            assertThatThrownBy(() -> server.awaitReady(LIMIT))
                    .hasMessageStartingWith("the control plane has ended; its last output:")
                    .hasMessageEndingWith("\n  up: no port is free");
        }
        try (ServerProcess server = shell("echo ready in 0 s; read -r command; echo bye")) {
            assertThatThrownBy(() -> server.command("reset start", LIMIT))
                    .hasMessageStartingWith("the control plane has ended; its last output:")
                    .hasMessageEndingWith("\n  bye");
        }
    }

    @Test
    void silenceIsReportedWithWhatWasAwaited() {
        try (ServerProcess server = shell("echo waiting for etcd; exec cat")) {
            assertThatThrownBy(() -> server.awaitReady(Duration.ofMillis(1)))
                    .hasMessageStartingWith("time ran out waiting for \"ready in\": ")
                    .hasMessageEndingWith("\n  waiting for etcd");
        }
    }

    @Test
    void aMissingProgramIsReported() {
        assertThatThrownBy(() -> ServerProcess.start(List.of("/no/java"), LIMIT))
                .isInstanceOf(JarnetesException.class)
                .hasMessageContaining("/no/java");
    }

    @Test
    void theAnswerToAnInterruptedCommandIsNotTakenForTheNext() {
        try (ServerProcess server =
                shell(
                        "echo ready in 0 s; read -r a; read -r b; echo ok $a; echo error $b: no; cat")) {
            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> server.command("reset start", LIMIT))
                    .hasMessageStartingWith("interrupted");
            assertThat(Thread.interrupted()).isTrue();

            assertThatThrownBy(() -> server.command("reset start", LIMIT))
                    .hasMessage("reset start: no");
        }
    }
}
