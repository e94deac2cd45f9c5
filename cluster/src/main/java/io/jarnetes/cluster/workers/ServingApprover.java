package io.jarnetes.cluster.workers;

import io.jarnetes.base.ServerTime;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.tls.Subjects;
import io.jarnetes.cluster.spec.Worker;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ReconcileLoop;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubeclient.informers.Informers;
import io.jarnetes.kubemodel.objects.access.CertificateSigningRequest;
import io.jarnetes.net.dial.DialRules;
import io.jarnetes.pki.SigningRequests;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import tools.jackson.databind.node.ObjectNode;

/**
 * Approves the serving certificates of known workers, which upstream's controllers never do.
 *
 * <p>The same authority signs the API server's certificate, so a node that got any name it asks for
 * could pose as the API server. The addresses in its Node are no proof, because it writes them
 * itself. Other requests stay pending, for an administrator. The signer checks groups and usages.
 */
final class ServingApprover implements AutoCloseable {

    private static final Resource REQUESTS = Resource.CERTIFICATE_SIGNING_REQUESTS;
    private static final String SIGNER = "kubernetes.io/kubelet-serving";

    /** A worker's name may not resolve yet, or still to its former address. */
    private static final Duration LOOK_AGAIN = Duration.ofSeconds(10);

    private final ApiClient client;
    private final List<Worker> workers;
    private final Log log;
    private final Informers informers;
    private final ReconcileLoop<String> loop;

    ServingApprover(
            ApiClient client,
            List<Worker> workers,
            ServerTime time,
            Log log,
            Supervisor supervisor) {
        this.client = client;
        this.workers = workers;
        this.log = log;
        this.informers = new Informers(client, log, supervisor);
        this.loop = new ReconcileLoop<>("serving-approver", 1, time, log, supervisor, this::review);
    }

    void start() {
        informers.of(REQUESTS).handle(Informer.Handler.of(request -> loop.add(request.name())));
        loop.start();
    }

    private void review(String name) {
        CertificateSigningRequest request =
                informers.of(REQUESTS).get(name).map(CertificateSigningRequest::new).orElse(null);
        Worker worker = request == null ? null : applicant(request, workers).orElse(null);
        if (request == null || worker == null) {
            return;
        }
        try {
            requireOwnNames(request, worker);
            approve(request);
        } catch (IOException e) {
            log.info("Serving certificate not approved", "csr", name, "reason", e.getMessage());
            loop.addAfter(name, LOOK_AGAIN);
        }
    }

    /**
     * The worker that has sent this request, if it is an undecided one for a serving certificate.
     */
    static Optional<Worker> applicant(CertificateSigningRequest request, List<Worker> workers) {
        if (!request.signerName().equals(SIGNER)
                || !request.conditions().isEmpty()
                || !request.groups().contains("system:nodes")) {
            return Optional.empty();
        }
        return workers.stream()
                .filter(worker -> request.username().equals("system:node:" + worker.name()))
                .findFirst();
    }

    /**
     * @throws IOException if the request names anything but the worker and its addresses
     */
    static void requireOwnNames(CertificateSigningRequest request, Worker worker)
            throws IOException {
        PKCS10CertificationRequest content = SigningRequests.read(request.request());
        if (!Subjects.commonName(content.getSubject().getEncoded()).equals(request.username())) {
            throw new IOException("its subject isn't " + request.username());
        }
        GeneralNames names = SigningRequests.names(content);
        if (names == null) {
            throw new IOException("it has no names");
        }
        for (GeneralName name : names.getNames()) {
            if (!belongsTo(worker, name)) {
                throw new IOException(
                        "it has names or addresses besides those of " + worker.text());
            }
        }
    }

    private static boolean belongsTo(Worker worker, GeneralName name) throws IOException {
        if (name.getTagNo() == GeneralName.iPAddress) {
            InetAddress asked =
                    InetAddress.getByAddress(
                            ASN1OctetString.getInstance(name.getName()).getOctets());
            return DialRules.lookUp(worker.host(), 0).contains(new InetSocketAddress(asked, 0));
        }
        return name.equals(new GeneralName(GeneralName.dNSName, worker.name()));
    }

    private void approve(CertificateSigningRequest request) {
        ObjectNode tree = request.copy();
        tree.withObjectProperty("status")
                .withArrayProperty("conditions")
                .addObject()
                .put("type", "Approved")
                .put("status", "True")
                .put("reason", "KnownWorker")
                .put("message", "The name and the address are those of a known worker.");
        client.update(REQUESTS, tree, "approval");
        log.info("Serving certificate approved", "csr", request.name(), "user", request.username());
    }

    @Override
    public void close() {
        loop.close();
        informers.close();
    }
}
