package io.jarnetes.testhost;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class OwnerTest {

    private final CompletableFuture<Void> stop = new CompletableFuture<>();
    private final PipedOutputStream commands = new PipedOutputStream();
    private final PipedInputStream answers = new PipedInputStream();
    private final Thread thread;
    private final BufferedReader lines =
            new BufferedReader(new InputStreamReader(answers, StandardCharsets.UTF_8));

    OwnerTest() throws IOException {
        Owner owner =
                new Owner(
                        new PipedInputStream(commands),
                        new PrintStream(
                                new PipedOutputStream(answers), true, StandardCharsets.UTF_8),
                        stop);
        thread = owner.watch();
    }

    private String ask(String command) throws IOException {
        commands.write((command + "\n").getBytes(StandardCharsets.UTF_8));
        commands.flush();
        return lines.readLine();
    }

    @Test
    void theEndOfTheOwnerStopsTheControlPlane() throws Exception {
        assertThat(stop).isNotDone();
        commands.close();
        stop.get(30, TimeUnit.SECONDS);
    }

    @Test
    void aKeptControlPlaneOutlivesItsOwner() throws Exception {
        assertThat(ask("keep")).isEqualTo("ok keep");
        commands.close();
        thread.join(30_000);
        assertThat(thread.isAlive()).isFalse();
        assertThat(stop).isNotDone();
    }

    @Test
    void timeOnlyMovesForward() throws Exception {
        for (String wrong :
                new String[] {"advance", "advance 5", "advance PT0S", "advance -PT1S"}) {
            assertThat(ask(wrong))
                    .isEqualTo("error " + wrong + ": needs a positive duration, such as PT5M");
        }
    }

    @Test
    void unknownCommandsAreRefused() throws Exception {
        assertThat(ask("rest x"))
                .isEqualTo(
                        "error rest x: unknown command; the commands are save NAME, reset NAME,"
                                + " advance DURATION, token NAMESPACE/NAME,"
                                + " redirect NAMESPACE/NAME PORT, end-redirect NAMESPACE/NAME,"
                                + " restart-apiserver, stop-node NAME, start-node NAME,"
                                + " compact, record, notes TIME, kubeconfig, decode FILE and keep");
    }
}
