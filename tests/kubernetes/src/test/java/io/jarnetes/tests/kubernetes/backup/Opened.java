package io.jarnetes.tests.kubernetes.backup;

import io.jarnetes.tests.support.Jar;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** {@code jarnetes open} in the foreground. */
record Opened(Jar jar) implements AutoCloseable {

    static Opened start(Path dir, String... words) throws IOException {
        List<String> all = new ArrayList<>(List.of(words));
        all.addFirst("open");
        Jar jar = Jar.start(dir, all);
        jar.awaitOutput("KUBECONFIG");
        return new Opened(jar);
    }

    String after(String start) throws IOException {
        return jar.output()
                .lines()
                .filter(line -> line.startsWith(start))
                .findFirst()
                .orElseThrow()
                .substring(start.length());
    }

    Path kubeconfig() throws IOException {
        return Path.of(after("The kubeconfig is "));
    }

    Tools tools() throws IOException {
        Path cache = kubeconfig().resolveSibling("cache");
        return Tools.of(
                Map.of("KUBECONFIG", kubeconfig().toString(), "KUBECACHEDIR", cache.toString()));
    }

    @Override
    public void close() throws IOException {
        jar.terminate();
        jar.await(60);
    }
}
