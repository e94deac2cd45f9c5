package io.jarnetes.launcher.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.base.Invocation;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.launcher.cli.OpenCommand;
import io.jarnetes.net.kubeconfig.KubeConfig;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The part of the training that opens a snapshot, and asks it what {@code kubectl get} asks. */
final class OpenRehearsal {
    private static final int OUTPUT_BYTES = 64 << 10;
    private static final String JSON = "application/json;";

    private OpenRehearsal() {}

    static void play(Path snapshot, Path dataDir) throws IOException {
        PipedInputStream printed = new PipedInputStream(OUTPUT_BYTES);
        PrintStream out = new PrintStream(new PipedOutputStream(printed), true, UTF_8);
        List<String> words = List.of(snapshot.toString(), "--data-dir=" + dataDir);
        Invocation invocation =
                new Invocation(words, Map.of(), out, System.err, new CompletableFuture<>());
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            var _ =
                    thread.submit(() -> {
                        try (out) {
                            return new OpenCommand().run(invocation);
                        }
                    });
            try {
                ask(new BufferedReader(new InputStreamReader(printed, UTF_8)));
            } finally {
                invocation.stop().complete(null);
            }
        }
    }

    private static void ask(BufferedReader printed) throws IOException {
        String kubeconfig =
                printed.lines()
                        .filter(line -> line.startsWith(OpenCommand.KUBECONFIG_LINE))
                        .findFirst()
                        .orElseThrow(() -> new IOException("the snapshot can't be opened"))
                        .substring(OpenCommand.KUBECONFIG_LINE.length());
        try (ApiClient api = ApiClient.connect(KubeConfig.load(Path.of(kubeconfig)), "rehearsal")) {
            api.get("/apis", JSON + "g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList");
            api.get("/api/v1/pods?limit=500", JSON + "g=meta.k8s.io;v=v1;as=Table");
        }
    }
}
