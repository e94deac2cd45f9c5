package io.jarnetes.tests.kubernetes.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Jar;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** What {@code up --print-commands} prints on both streams. */
record Printed(List<String> lines) {

    static Printed of(Path dir, Path data) throws IOException {
        try (Jar jar = Jar.start(dir, List.of("up", "--print-commands", "--data-dir=" + data))) {
            assertThat(jar.await(MixedCluster.LIMIT.toSeconds())).as(jar.output()).isZero();
            return new Printed(jar.output().lines().toList());
        }
    }

    /** The names of the flags that are marked as ours. */
    List<String> marked(String program) {
        return after("# only in Jarnetes: " + program + " ").toList();
    }

    /** All other arguments. */
    List<String> unmarked(String program) {
        String line = after("jarnetes " + program + " ").findFirst().orElseThrow();
        return Stream.of(line.split(" "))
                .filter(arg -> !marked(program).contains(arg.split("=", 2)[0]))
                .toList();
    }

    private Stream<String> after(String prefix) {
        return lines.stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()));
    }
}
