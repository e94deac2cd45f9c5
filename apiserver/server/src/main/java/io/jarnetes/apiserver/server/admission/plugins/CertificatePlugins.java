package io.jarnetes.apiserver.server.admission.plugins;

import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.apiserver.server.authorization.SignerCheck;
import io.jarnetes.base.tls.Subjects;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.pki.SigningRequests;
import io.jarnetes.text.GoQuote;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Checks who may approve and sign CertificateSigningRequests of a signer, and who may write its
 * ClusterTrustBundles. Refuses requests for a client certificate of {@code system:masters}.
 */
final class CertificatePlugins {

    private static final String GROUP = "certificates.k8s.io";
    private static final String RESOURCE = "certificatesigningrequests";
    private static final String CLIENT_SIGNER = "kubernetes.io/kube-apiserver-client";

    private CertificatePlugins() {}

    /** CertificateApproval. */
    record Approval(Authorizer authorizer) implements AdmissionPlugin {

        @Override
        public String name() {
            return "CertificateApproval";
        }

        @Override
        public boolean handles(Operation operation) {
            return operation == Operation.UPDATE;
        }

        @Override
        public void validate(AdmissionAttributes attributes) {
            if (attributes.isResource(GROUP, RESOURCE, "approval")) {
                String signer = Trees.text(attributes.oldObject(), "spec", "signerName");
                require(authorizer, attributes, "approve", signer);
            }
        }
    }

    /** CertificateSigning. */
    record Signing(Authorizer authorizer) implements AdmissionPlugin {

        @Override
        public String name() {
            return "CertificateSigning";
        }

        @Override
        public boolean handles(Operation operation) {
            return operation == Operation.UPDATE;
        }

        @Override
        public void validate(AdmissionAttributes attributes) {
            if (!attributes.isResource(GROUP, RESOURCE, "status")) {
                return;
            }
            String before = Trees.text(attributes.oldObject(), "status", "certificate");
            String after = Trees.text(attributes.object(), "status", "certificate");
            boolean conditions =
                    Trees.items(attributes.oldObject(), "status", "conditions")
                            .equals(Trees.items(attributes.object(), "status", "conditions"));
            if (!before.equals(after) || !conditions) {
                String signer = Trees.text(attributes.oldObject(), "spec", "signerName");
                require(authorizer, attributes, "sign", signer);
            }
        }
    }

    /** ClusterTrustBundleAttest. */
    record Attest(Authorizer authorizer) implements AdmissionPlugin {

        @Override
        public String name() {
            return "ClusterTrustBundleAttest";
        }

        @Override
        public boolean handles(Operation operation) {
            return operation == Operation.CREATE || operation == Operation.UPDATE;
        }

        @Override
        public void validate(AdmissionAttributes attributes) {
            if (!attributes.isResource(GROUP, "clustertrustbundles")) {
                return;
            }
            String signer = Trees.text(attributes.object(), "spec", "signerName");
            if (!signer.isEmpty()
                    && changesContent(attributes)
                    && !new SignerCheck(authorizer).allows(attributes.user(), "attest", signer)) {
                throw Refusals.forbidden(
                        attributes,
                        "user not permitted to attest for signerName " + GoQuote.of(signer));
            }
        }

        /** The garbage collector must be able to change owners and finalizers. */
        private static boolean changesContent(AdmissionAttributes attributes) {
            JsonNode old = attributes.oldObject();
            JsonNode now = attributes.object();
            return old == null
                    || now == null
                    || Stream.of("/spec", "/metadata/labels", "/metadata/annotations")
                            .anyMatch(field -> !old.at(field).equals(now.at(field)));
        }
    }

    /** CertificateSubjectRestriction. */
    record Subject() implements AdmissionPlugin {

        @Override
        public String name() {
            return "CertificateSubjectRestriction";
        }

        @Override
        public boolean handles(Operation operation) {
            return operation == Operation.CREATE;
        }

        @Override
        public void validate(AdmissionAttributes attributes) {
            String signer = Trees.text(attributes.object(), "spec", "signerName");
            if (!attributes.isResource(GROUP, RESOURCE) || !signer.equals(CLIENT_SIGNER)) {
                return;
            }
            String request = Trees.text(attributes.object(), "spec", "request");
            if (organizations(attributes, request).contains(UserInfo.GROUP_MASTERS)) {
                throw Refusals.forbidden(
                        attributes,
                        "use of "
                                + CLIENT_SIGNER
                                + " signer with system:masters group is not allowed");
            }
        }

        private static List<String> organizations(AdmissionAttributes attributes, String request) {
            try {
                return Subjects.organizations(
                        SigningRequests.read(request).getSubject().getEncoded());
            } catch (IOException | IllegalArgumentException e) {
                throw Refusals.forbidden(attributes, "failed to parse CSR: " + e.getMessage());
            }
        }
    }

    private static void require(
            Authorizer authorizer, AdmissionAttributes attributes, String verb, String signer) {
        if (new SignerCheck(authorizer).allows(attributes.user(), verb, signer)) {
            return;
        }
        throw Refusals.forbidden(
                attributes,
                "user not permitted to "
                        + verb
                        + " requests with signerName "
                        + GoQuote.of(signer));
    }
}
