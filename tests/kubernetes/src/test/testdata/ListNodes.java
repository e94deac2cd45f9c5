import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;

/** A client as in every tutorial, which finds its kubeconfig by itself. */
public class ListNodes {
    public static void main(String[] args) {
        try (KubernetesClient client = new KubernetesClientBuilder().build()) {
            client.nodes()
                    .list()
                    .getItems()
                    .forEach(node -> System.out.println(node.getMetadata().getName()));
        }
        System.exit(0);
    }
}
