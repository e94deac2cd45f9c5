import io.jarnetes.launcher.ControlPlane;
import io.jarnetes.launcher.UpOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Ends without System.exit, so a closed control plane must leave no thread that keeps it alive. */
public class Embedded {
    public static void main(String[] args) throws Exception {
        UpOptions options =
                new UpOptions(
                                Path.of("data").toAbsolutePath(),
                                1,
                                0,
                                "127.0.0.1",
                                0,
                                List.of(),
                                List.of(),
                                0,
                                0,
                                true,
                                "application/json",
                                0)
                        .withNodes(1);
        List<String> started = new CopyOnWriteArrayList<>();
        try (ControlPlane plane =
                ControlPlane.start(options, (what, detail) -> started.add(what))) {
            check(started.contains("kube-apiserver"));
            check(plane.apiServer().startsWith("https://127.0.0.1:"));
            check(Files.exists(plane.pki().certificate("ca")));
            check(plane.insecureEtcd());
            run("kubectl", "--kubeconfig=" + plane.kubeconfig(), "get", "node", "node-0");
            run("etcdctl", "--endpoints=" + plane.etcdEndpoints().get(0), "put", "color", "blue");
            check(!plane.failed().isDone());
        }
    }

    static void run(String... command) throws Exception {
        check(new ProcessBuilder(command).inheritIO().start().waitFor() == 0);
    }

    static void check(boolean holds) {
        if (!holds) {
            throw new AssertionError();
        }
    }
}
