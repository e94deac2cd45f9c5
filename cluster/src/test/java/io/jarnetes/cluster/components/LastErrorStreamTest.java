package io.jarnetes.cluster.components;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.Program;
import io.jarnetes.base.ServerTime;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The last line of a log, turned into a message for a person. */
class LastErrorStreamTest {

    @TempDir Path dir;

    @Test
    void theFormatOfLogLinesIsRemoved() {
        assertThat(
                        LastErrorStream.message(
                                "{\"level\":\"fatal\",\"ts\":\"x\",\"caller\":\"a.go:1\",\"msg\":\"failed"
                                        + " to start etcd\",\"error\":\"no space\"}"))
                .isEqualTo("failed to start etcd: no space");
        assertThat(LastErrorStream.message("{\"msg\":\"closed\"}")).isEqualTo("closed");
        assertThat(
                        LastErrorStream.message(
                                "E1127 14:08:39.265576       1 server.go:1] \"It broke\""
                                        + " err=\"why\""))
                .isEqualTo("\"It broke\" err=\"why\"");
        assertThat(LastErrorStream.message("  Error: unknown flag: --x "))
                .isEqualTo("Error: unknown flag: --x");
        assertThat(LastErrorStream.message("{half a line")).isEqualTo("{half a line");
    }

    private static String of(String output) throws IOException {
        try (LastErrorStream words = new LastErrorStream(OutputStream.nullOutputStream())) {
            words.write(output.getBytes(StandardCharsets.UTF_8));
            return words.text();
        }
    }

    @Test
    void theLastErrorIsPreferredToLaterLines() throws IOException {
        assertThat(of("first\nlast\n\n")).isEqualTo("last");
        assertThat(
                        of(
                                """
                                {"level":"error","msg":"it cannot go on","error":"disk full"}
                                {"level":"info","msg":"closed"}
                                """))
                .isEqualTo("it cannot go on: disk full");
        assertThat(of("E1127 1 1 a.go:1] \"lost\"\nI1127 1 1 a.go:1] \"bye\"\n"))
                .isEqualTo("\"lost\"");
        assertThat(of("")).isEmpty();
        assertThat(of("x".repeat(100_000))).hasSize(16_384);
    }

    @Test
    void theReasonIsKnownEvenIfTheLogCantBeWritten() throws IOException {
        OutputStream full = OutputStream.nullOutputStream();
        full.close();
        LastErrorStream words = new LastErrorStream(full);
        assertThatThrownBy(() -> words.write("no space\n".getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(IOException.class);
        assertThat(words.text()).isEqualTo("no space");
    }

    private String exitMessage(Program program) {
        Component component =
                Component.start(
                        new CommandLines.Line("kube-scheduler", program.name(), List.of()),
                        program,
                        dir,
                        new ServerTime());
        component.ended().exceptionally(_ -> 1).join();
        return component.exitMessage();
    }

    private record Ending(Exception failure) implements Program {

        @Override
        public String name() {
            return "ending";
        }

        @Override
        public int run(Invocation invocation) throws Exception {
            throw failure;
        }
    }

    @Test
    void exceptionsOfComponentsAreReported() throws IOException {
        Path log = dir.resolve("kube-scheduler.log");
        Files.writeString(log, "E1127 1 1 a.go:1] \"the trouble of yesterday\"\n");
        Exception failure =
                new IllegalStateException(
                        "the lease can't be kept",
                        new ExecutionException(new IOException("connection reset")));
        assertThat(exitMessage(new Ending(failure)))
                .isEqualTo(
                        "kube-scheduler ended: the lease can't be kept: connection reset; its log"
                                + " is "
                                + log);
        assertThat(Files.readString(log))
                .contains("yesterday", "IllegalStateException", "at io.jarnetes.cluster.");
    }

    @Test
    void onlyTheLogOfThisRunIsRead() throws IOException {
        Path log = dir.resolve("kube-scheduler.log");
        Files.writeString(log, "E1127 1 1 a.go:1] \"the trouble of yesterday\"\n");
        Program refusing =
                new Program() {
                    @Override
                    public String name() {
                        return "refusing";
                    }

                    @Override
                    public int run(Invocation invocation) {
                        invocation.err().println("Error: unknown flag: --x");
                        return 1;
                    }
                };
        assertThat(exitMessage(refusing))
                .isEqualTo(
                        "kube-scheduler ended (exit status 1): Error: unknown flag: --x; its log is"
                                + " "
                                + log);
    }
}
