package io.jarnetes.kubemodel.objects.access;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** A CertificateSigningRequest. */
public final class CertificateSigningRequest extends KubeObject {

    public CertificateSigningRequest(KubeObject object) {
        super(object);
    }

    /** The request itself: PKCS #10 as PEM in base64. */
    public String request() {
        return text("spec", "request");
    }

    public String signerName() {
        return text("spec", "signerName");
    }

    /** How long the certificate should be valid; 0 for as long as the signer likes. */
    public int expirationSeconds() {
        return number(0, "spec", "expirationSeconds");
    }

    public List<String> usages() {
        return Trees.texts(tree(), "spec", "usages");
    }

    /** The user who made the request. */
    public String username() {
        return text("spec", "username");
    }

    /** The UID of the user who made the request. */
    public String userUid() {
        return text("spec", "uid");
    }

    /** The groups of the user who made the request. */
    public List<String> groups() {
        return Trees.texts(tree(), "spec", "groups");
    }

    /** What else was known about the user who made the request. */
    public JsonNode extra() {
        return at("spec", "extra");
    }

    /** The signed certificate as PEM in base64; empty until it is signed. */
    public String certificate() {
        return text("status", "certificate");
    }
}
