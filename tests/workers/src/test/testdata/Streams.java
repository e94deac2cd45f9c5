import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.URI;

/** Logs, exec and port-forward with Fabric8's client, for StreamClientsTest. */
public class Streams {
    public static void main(String[] args) throws Exception {
        try (var client = new KubernetesClientBuilder().build()) {
            var pod = client.pods().inNamespace("streams").withName("web");
            System.out.print("log: " + pod.inContainer("web").tailingLines(1).getLog());

            var output = new ByteArrayOutputStream();
            var shell = pod.inContainer("web").redirectingInput().writingOutput(output);
            try (var exec = shell.exec("sh", "-c", "read word; echo got $word; exit 3")) {
                exec.getInput().write("it\n".getBytes());
                exec.getInput().flush();
                int code = exec.exitCode().get();
                System.out.println("exec: " + output.toString().strip() + " " + code);
            }

            try (var forward = pod.portForward(80, InetAddress.getByName("127.0.0.1"), 0)) {
                URI page = URI.create("http://127.0.0.1:" + forward.getLocalPort() + "/page.txt");
                System.out.print("forward: " + new String(page.toURL().openStream().readAllBytes()));
            }
        }
    }
}
