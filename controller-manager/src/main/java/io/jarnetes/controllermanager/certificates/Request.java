package io.jarnetes.controllermanager.certificates;

import io.jarnetes.base.tls.Subjects;
import io.jarnetes.kubemodel.objects.access.CertificateSigningRequest;
import io.jarnetes.pki.SigningRequests;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.jspecify.annotations.Nullable;

/** A CertificateSigningRequest with its PKCS#10 request decoded. */
record Request(CertificateSigningRequest object, PKCS10CertificationRequest pkcs10) {

    static final String CLIENT = "kubernetes.io/kube-apiserver-client";
    static final String KUBELET_CLIENT = "kubernetes.io/kube-apiserver-client-kubelet";
    static final String KUBELET_SERVING = "kubernetes.io/kubelet-serving";
    static final String LEGACY = "kubernetes.io/legacy-unknown";

    private static final int DNS = GeneralName.dNSName;
    private static final int EMAIL = GeneralName.rfc822Name;
    private static final int IP = GeneralName.iPAddress;
    private static final int URI = GeneralName.uniformResourceIdentifier;
    private static final Map<Integer, String> NAMES =
            Map.of(DNS, "DNS", EMAIL, "Email", IP, "IP", URI, "URI");

    private static final String CLIENT_AUTH = "client auth";
    private static final String SIGNATURE = "digital signature";
    private static final String ENCIPHERMENT = "key encipherment";
    private static final Set<String> OF_CLIENTS = Set.of(CLIENT_AUTH, SIGNATURE, ENCIPHERMENT);

    private static final String NODE_PREFIX = "system:node:";
    private static final List<String> NODES = List.of("system:nodes");

    /**
     * @throws IOException if spec.request isn't PKCS#10 in PEM, or has a wrong signature
     */
    static Request of(CertificateSigningRequest object) throws IOException {
        return new Request(object, SigningRequests.read(object.request()));
    }

    String signer() {
        return object.signerName();
    }

    Set<String> usages() {
        return Set.copyOf(object.usages());
    }

    String commonName() {
        return Subjects.commonName(subject());
    }

    List<String> organizations() {
        return Subjects.organizations(subject());
    }

    private byte[] subject() {
        try {
            return pkcs10.getSubject().getEncoded();
        } catch (IOException e) {
            throw new UncheckedIOException("can't encode the subject of a certificate request", e);
        }
    }

    /** The subject alternative names of the four kinds that are checked; no others are signed. */
    List<GeneralName> names() {
        GeneralNames names = SigningRequests.names(pkcs10);
        return names == null
                ? List.of()
                : Stream.of(names.getNames())
                        .filter(name -> NAMES.containsKey(name.getTagNo()))
                        .toList();
    }

    /** Why the signer must refuse; null if it may sign. The texts are upstream's. */
    @Nullable String refusal() {
        return switch (signer()) {
            case CLIENT -> clientUsages();
            case KUBELET_CLIENT -> kubelet(true);
            case KUBELET_SERVING -> kubelet(false);
            default -> null;
        };
    }

    private @Nullable String clientUsages() {
        for (String usage : object.usages()) {
            if (!OF_CLIENTS.contains(usage)) {
                return "invalid usage for client certificate: " + usage;
            }
        }
        return usages().contains(CLIENT_AUTH)
                ? null
                : "missing required usage for client certificate: " + CLIENT_AUTH;
    }

    private @Nullable String kubelet(boolean client) {
        if (!organizations().equals(NODES)) {
            return "subject organization is not system:nodes";
        }
        String names = client ? clientNames() : servingNames();
        if (names != null) {
            return names;
        }
        // Upstream checks these two in a different order for client and server certificates.
        String usages = kubeletUsages(client ? CLIENT_AUTH : "server auth");
        String subject =
                commonName().startsWith(NODE_PREFIX)
                        ? null
                        : "subject common name does not begin with system:node:";
        String first = client ? subject : usages;
        return first != null ? first : client ? usages : subject;
    }

    private @Nullable String clientNames() {
        for (int kind : List.of(DNS, EMAIL, IP, URI)) {
            if (hasName(kind)) {
                return NAMES.get(kind) + " subjectAltNames are not allowed";
            }
        }
        return null;
    }

    private @Nullable String servingNames() {
        if (!hasName(DNS) && !hasName(IP)) {
            return "DNS or IP subjectAltName is required";
        }
        for (int kind : List.of(EMAIL, URI)) {
            if (hasName(kind)) {
                return NAMES.get(kind) + " subjectAltNames are not allowed";
            }
        }
        return null;
    }

    /**
     * Whether the usages are those of a kubelet's certificate. Key encipherment is optional,
     * because not all keys can do it.
     */
    private @Nullable String kubeletUsages(String purpose) {
        Set<String> all = new TreeSet<>(Set.of(SIGNATURE, ENCIPHERMENT, purpose));
        Set<String> asked = new TreeSet<>(usages());
        asked.add(ENCIPHERMENT);
        return asked.equals(all) ? null : "usages did not match [" + String.join(" ", all) + "]";
    }

    private boolean hasName(int kind) {
        return names().stream().anyMatch(name -> name.getTagNo() == kind);
    }

    /** Whether it is a client certificate that a kubelet requests for itself. */
    boolean kubeletClient() {
        return signer().equals(KUBELET_CLIENT) && refusal() == null;
    }

    /** Whether a node renews its own certificate. */
    boolean self() {
        return commonName().equals(object.username());
    }
}
