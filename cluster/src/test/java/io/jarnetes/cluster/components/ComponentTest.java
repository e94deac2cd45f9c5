package io.jarnetes.cluster.components;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.Program;
import io.jarnetes.base.ServerTime;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ComponentTest {

    private static final int MIB = 1 << 20;

    private record Talker(int mib) implements Program {
        @Override
        public String name() {
            return "talker";
        }

        @Override
        public int run(Invocation invocation) {
            for (int i = 0; i < mib; i++) {
                invocation.out().println("x".repeat(MIB - 1));
            }
            invocation.out().println("last words");
            return 1;
        }
    }

    @Test
    void aLogKeepsThreeFilesOfTenMebibytes(@TempDir Path dir) throws Exception {
        CommandLines.Line line = new CommandLines.Line("etcd-1", "talker", List.of());
        Component component = Component.start(line, new Talker(41), dir, new ServerTime());
        assertThat(component.ended().get()).isEqualTo(1);
        try (Stream<Path> files = Files.list(dir)) {
            assertThat(files.map(file -> file.toFile().length() / MIB))
                    .containsExactlyInAnyOrder(10L, 10L, 1L);
        }
        assertThat(Files.readString(dir.resolve("etcd-1.log"))).endsWith("x\nlast words\n");
        assertThat(component.failure().text()).isEqualTo("last words");
    }
}
