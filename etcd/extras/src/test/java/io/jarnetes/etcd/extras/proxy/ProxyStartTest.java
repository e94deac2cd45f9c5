package io.jarnetes.etcd.extras.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.Invocation;
import io.jarnetes.etcd.server.TestPki;
import io.jarnetes.tests.support.TestPorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Flags with which the proxies refuse to start. */
class ProxyStartTest {
    @TempDir Path dir;

    @TestFactory
    Stream<DynamicTest> refusals() throws IOException {
        TestPki.identity(
                TestPki.authority("ca"), dir.resolve("cert"), dir.resolve("key"), "127.0.0.1");
        return Files.readAllLines(Path.of("src/test/testdata/proxy-start.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> DynamicTest.dynamicTest(line, () -> check(line.split(" \\| ", 3))));
    }

    private void check(String[] row) throws Exception {
        // Flags may also stand before the subcommand.
        List<String> args = new ArrayList<>(List.of(row[0], "--listen-addr=127.0.0.1:0", "start"));
        if (!row[1].contains("--endpoints")) {
            args.add("--endpoints=127.0.0.1:" + TestPorts.take(1).getFirst());
        }
        Stream.of(row[1].split(" ")).forEach(flag -> args.add(flag.replace("DIR", dir.toString())));
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(said, true, UTF_8);
        int status =
                new ProxyProgram()
                        .run(
                                new Invocation(
                                        args,
                                        Map.of(),
                                        out,
                                        out,
                                        CompletableFuture.completedFuture(null)));
        assertThat(said.toString(UTF_8)).contains(row[2]);
        assertThat(status).isOne();
    }
}
