package io.jarnetes.tests.platforms;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.labs.Guide;
import java.io.IOException;

/** What must work on every platform. The data directory has a space and non-Latin letters. */
record Workshop(Laptop laptop) {

    static final String DATA = "'my лаб'";

    /** Relative paths mean the same to Linux's programs and to those of Windows. */
    private static final String VARIABLES =
            """
            pki=%s/pki
            export KUBECONFIG=$pki/admin.kubeconfig ETCDCTL_ENDPOINTS=https://127.0.0.1:2379 \\
              ETCDCTL_CACERT=$pki/etcd/ca.crt ETCDCTL_CERT=$pki/etcd/healthcheck-client.crt \\
              ETCDCTL_KEY=$pki/etcd/healthcheck-client.key \\
              ETCDCTL_DIAL_TIMEOUT=120s ETCDCTL_COMMAND_TIMEOUT=120s
            """
                    .formatted(DATA);

    /** More than two segments of the WAL, and more than the database has mapped at its start. */
    private static final int MEGABYTES = 135;

    String ok(String command) {
        return laptop.ok(VARIABLES + command);
    }

    void up() {
        laptop.serve("up", "jarnetes up --data-dir " + DATA, "ready in ");
    }

    void stop() {
        assertThat(ok("jarnetes status --data-dir " + DATA)).contains("2 of 2 ready");
        ok("jarnetes stop --data-dir " + DATA);
    }

    /** Leaves a stopped cluster with the Deployment {@code web}. */
    void play() throws IOException {
        up();
        firstLab();
        ok("kubectl create deployment web --image=nginx && jarnetes etcdctl put 'я*' ü");
        laptop.kill("up");
        up();
        ok("kubectl scale deployment web --replicas=3 && kubectl rollout status deployment web");
        ok("jarnetes etcdctl snapshot save backup.db");
        ok(
                "kubectl delete deployment web && jarnetes snapshot restore backup.db --data-dir "
                        + DATA);
        ok("kubectl get deployment web");
        stop();
        assertThat(laptop.ok("jarnetes registry get deployment/web --snapshot backup.db"))
                .contains("replicas: 3");
        restoreAndDefragment();
    }

    /** The README's commands, as they stand there. */
    void firstLab() throws IOException {
        String script =
                String.join("\n", Guide.README.commands("A first lab"))
                        .replace("hack/run", "jarnetes")
                        .replace(" registry ", " registry --data-dir " + DATA + " ");
        assertThat(ok(script))
                .contains(
                        "Running",
                        "deployment.apps/nginx",
                        "https://127.0.0.1:32379",
                        "/registry/deployments/workshop/nginx",
                        "\"kind\":\"Namespace\"",
                        "namespace \"workshop\" deleted")
                .doesNotContain("\r");
    }

    /** The replaced database and the WAL then grow, and all of it must survive a kill. */
    private void restoreAndDefragment() {
        laptop.ok("jarnetes etcdutl snapshot restore backup.db --data-dir restored");
        String etcd = "jarnetes etcd --data-dir restored";
        String ready = "ready to serve client requests";
        String patient = "export ETCDCTL_DIAL_TIMEOUT=120s ETCDCTL_COMMAND_TIMEOUT=120s\n";
        laptop.serve("etcd", etcd, ready);
        laptop.ok(
                patient
                        + """
                        jarnetes etcdctl defrag
                        for n in $(seq %d); do printf %%01000000d $n | etcdctl put large/$n; done
                        """
                                .formatted(MEGABYTES));
        laptop.kill("etcd");
        assertThat(laptop.ok("ls restored/member/wal/*.wal").lines()).hasSize(3);
        laptop.serve("etcd", etcd, ready);
        assertThat(laptop.ok(patient + "etcdctl get large/ --prefix --keys-only | grep -c ."))
                .isEqualTo(MEGABYTES + "\n");
        assertThat(laptop.ok(patient + "jarnetes etcdctl get 'я*'")).endsWith("я*\nü\n");
        laptop.kill("etcd");
        laptop.ok("rm -r restored");
    }
}
