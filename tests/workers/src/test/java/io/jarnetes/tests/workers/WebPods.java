package io.jarnetes.tests.workers;

/** Pods with the label {@code app=web}, which answer with their name at port 8080. */
record WebPods(WorkerLab lab, String namespace) {

    private static final String POD =
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: %s, labels: {app: web}}
            spec:
              nodeName: %s
              terminationGracePeriodSeconds: 0
              containers:
                - name: web
                  image: %s
                  command: [sh, -c, "hostname | tee /tmp/index.html; exec httpd -fvv -p 8080 -h /tmp"]
                  %s
            """;

    static WebPods in(WorkerLab lab, String namespace) {
        return new WebPods(lab, lab.namespace(namespace));
    }

    /**
     * @param field one more line for the container, or nothing
     */
    WebPods create(String name, String worker, String image, String field) {
        ok("create -f - <<< " + WorkerLab.quoted(POD.formatted(name, worker, image, field)));
        return this;
    }

    WebPods create(String name, String worker) {
        return create(name, worker, WorkerLab.BUSYBOX, "");
    }

    void awaitReady() {
        ok("wait --for=condition=Ready pods --all --timeout=5m");
    }

    String address(String pod) {
        return ok("get pod " + pod + " -o jsonpath={.status.podIP}");
    }

    /** A command line of kubectl for this namespace. */
    String kubectl(String line) {
        return "kubectl -n " + namespace + " " + line;
    }

    String ok(String line) {
        return lab.tools().ok(kubectl(line));
    }

    /** Repeats a call of kubectl until its output contains a text. */
    String until(String line, String wanted) {
        return lab.tools().until(kubectl(line), output -> output.contains(wanted));
    }

    void delete() {
        ok("delete deployments,services,pods --all --wait=false");
        ok("delete namespace " + namespace + " --wait=false");
    }
}
