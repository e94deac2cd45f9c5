package io.jarnetes.controllermanager.certificates;

import io.jarnetes.base.log.Log;
import io.jarnetes.base.tls.Followed;
import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.controllermanager.framework.Settings;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.Condition;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.access.CertificateSigningRequest;
import io.jarnetes.text.pem.Pem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The controllers that approve, sign and clean up requests; each is a function of a single object.
 */
public final class CertificateControllers {

    private static final String ACCOUNT = "certificate-controller";
    private static final List<String> SIGNERS =
            List.of(
                    Request.CLIENT,
                    Request.KUBELET_CLIENT,
                    Request.KUBELET_SERVING,
                    Request.LEGACY);

    private final Clock clock;
    private final Log log;
    private final ApiClient client;
    private final Informer requests;

    private CertificateControllers(ControllerContext context) {
        this.clock = context.clock();
        this.log = context.log();
        this.client = context.client(ACCOUNT);
        this.requests = context.informer(Resource.CERTIFICATE_SIGNING_REQUESTS);
    }

    /** Approves requests for client certificates of kubelets, if the requester may have one. */
    public static Controller approving(ControllerContext context) {
        CertificateControllers controllers = new CertificateControllers(context);
        return new Keyed(context, "csr-approving", 5, controllers::approve)
                .watch(controllers.requests)
                .start();
    }

    /** Signs approved requests; does nothing without a CA. */
    public static Controller signing(ControllerContext context) {
        Map<String, Followed<Signer>> signers = signers(context.settings());
        if (signers.isEmpty()) {
            return () -> {};
        }
        CertificateControllers controllers = new CertificateControllers(context);
        return new Keyed(context, "csr-signing", 5, name -> controllers.sign(signers, name))
                .watch(controllers.requests)
                .start();
    }

    /** The signers by name, each with its own CA or else the cluster's. */
    private static Map<String, Followed<Signer>> signers(Settings settings) {
        Map<String, Followed<Signer>> signers = new HashMap<>();
        Path certificate = settings.signingCertificate();
        Path key = settings.signingKey();
        if (certificate != null && key != null) {
            Followed<Signer> signer = signer(certificate, key, settings.signingDuration());
            SIGNERS.forEach(name -> signers.put(name, signer));
        }
        settings.signers()
                .forEach((name, own) ->
                        signers.put(
                                name,
                                signer(own.certificate(), own.key(), settings.signingDuration())));
        return signers;
    }

    private static Followed<Signer> signer(Path certificate, Path key, Duration longest) {
        return new Followed<>(
                List.of(certificate, key),
                () -> new Signer(Pem.read(certificate), Pem.read(key), longest));
    }

    /** Deletes requests when their {@link Lifetime} is over. */
    public static Controller cleaning(ControllerContext context) {
        CertificateControllers controllers = new CertificateControllers(context);
        Keyed[] self = new Keyed[1];
        Keyed keyed =
                new Keyed(
                        context,
                        "csr-cleaning",
                        1,
                        name -> controllers.clean(java.util.Objects.requireNonNull(self[0]), name));
        self[0] = keyed;
        return keyed.watch(controllers.requests).start();
    }

    private static boolean has(CertificateSigningRequest request, String type) {
        Condition condition = request.condition(type);
        return condition.isTrue() || condition.exists() && condition.status().isEmpty();
    }

    private void approve(String name) {
        CertificateSigningRequest object =
                requests.get(name).map(CertificateSigningRequest::new).orElse(null);
        if (object == null
                || !object.certificate().isEmpty()
                || has(object, "Approved")
                || has(object, "Denied")) {
            return;
        }
        Request request = parsed(object);
        if (request == null || !request.kubeletClient()) {
            return;
        }
        if (request.self() && allowed(object, "selfnodeclient")) {
            approve(
                    object,
                    "Auto approving self kubelet client certificate after SubjectAccessReview.");
        } else if (allowed(object, "nodeclient")) {
            approve(object, "Auto approving kubelet client certificate after SubjectAccessReview.");
        } else {
            // Nothing tells us when the role binding that allows it appears.
            throw ApiException.retryLater("the requester of " + name + " may not have it approved");
        }
    }

    private @Nullable Request parsed(CertificateSigningRequest object) {
        try {
            return Request.of(object);
        } catch (IOException e) {
            log.debug("Unable to parse csr", "csr", object.name(), "err", e.getMessage());
            return null;
        }
    }

    private boolean allowed(CertificateSigningRequest object, String subresource) {
        ObjectNode spec =
                Json.of(
                        "user",
                        object.username(),
                        "uid",
                        object.userUid(),
                        "groups",
                        object.groups(),
                        "resourceAttributes",
                        Json.of(
                                "group", "certificates.k8s.io",
                                "resource", "certificatesigningrequests",
                                "subresource", subresource,
                                "verb", "create",
                                "version", "*"));
        JsonNode extra = object.extra();
        if (!extra.isEmpty()) {
            spec.set("extra", extra.deepCopy());
        }
        return client.isAllowed(spec);
    }

    private void approve(CertificateSigningRequest object, String message) {
        ObjectNode tree = object.copy();
        condition(tree, "Approved", "AutoApproved", message);
        client.update(Resource.CERTIFICATE_SIGNING_REQUESTS, tree, "approval");
    }

    private void condition(ObjectNode tree, String type, String reason, String message) {
        tree.withObjectProperty("status")
                .withArrayProperty("conditions")
                .add(
                        Json.of(
                                "type", type,
                                "status", "True",
                                "reason", reason,
                                "message", message,
                                "lastUpdateTime", KubeObject.time(clock.instant())));
    }

    private void sign(Map<String, Followed<Signer>> signers, String name) {
        CertificateSigningRequest object =
                requests.get(name).map(CertificateSigningRequest::new).orElse(null);
        Followed<Signer> signer = object == null ? null : signers.get(object.signerName());
        if (object == null
                || signer == null
                || !has(object, "Approved")
                || has(object, "Failed")
                || !object.certificate().isEmpty()) {
            return;
        }
        Request request = parsed(object);
        if (request == null) {
            return;
        }
        ObjectNode tree = object.copy();
        String refusal = request.refusal();
        if (refusal != null) {
            condition(tree, "Failed", "SignerValidationFailure", refusal);
        } else {
            try {
                String pem = signer.get().sign(request, clock.instant());
                tree.withObjectProperty("status")
                        .put(
                                "certificate",
                                Base64.getEncoder()
                                        .encodeToString(pem.getBytes(StandardCharsets.US_ASCII)));
            } catch (IOException e) {
                throw ApiException.unreachable("error auto signing csr", e);
            }
        }
        client.update(Resource.CERTIFICATE_SIGNING_REQUESTS, tree, "status");
    }

    private void clean(Keyed keyed, String name) {
        CertificateSigningRequest object =
                requests.get(name).map(CertificateSigningRequest::new).orElse(null);
        if (object == null) {
            return;
        }
        Instant until = Lifetime.end(object);
        if (until == null) {
            return;
        }
        Duration left = Duration.between(clock.instant(), until);
        if (left.isPositive()) {
            keyed.addAfter(name, left);
            return;
        }
        client.deleteIfThere(Resource.CERTIFICATE_SIGNING_REQUESTS.path(object), null);
    }
}
