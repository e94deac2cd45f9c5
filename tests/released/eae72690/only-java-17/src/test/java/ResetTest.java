import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.jarnetes.testing.EtcdAccess;
import io.jarnetes.testing.JarnetesCluster;
import io.jarnetes.testing.JarnetesException;
import io.jarnetes.testing.JarnetesTest;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

@JarnetesTest
class ResetTest {

    @Test
    void restoresSavedStates(JarnetesCluster cluster, KubernetesClient client) {
        var colors =
                client.resource("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: colors}")
                        .inNamespace("default");
        colors.create();
        cluster.save("colored");
        cluster.reset();
        assertNull(colors.get());
        cluster.reset("colored");
        assertNotNull(colors.get());
        assertThrows(JarnetesException.class, () -> cluster.reset("unknown"));
    }

    @Test
    void servesOtherClients(Path kubeconfig, EtcdAccess etcd) {
        assertTrue(Files.exists(kubeconfig));
        assertTrue(Files.exists(etcd.ca()));
        assertEquals(1, etcd.endpoints().size());
    }
}
