package io.jarnetes.apiserver.server.storage.codec;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.pki.SigningRequests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The fields that upstream derives from older ones when it reads an object that lacks them. */
final class NewerFields {
    private NewerFields() {}

    /** Returns whether the object, which must be canonical and built in, lacked any. */
    static boolean addTo(ObjectNode object) {
        if (!(object.get("spec") instanceof ObjectNode spec)) {
            return false;
        }
        return switch (Trees.text(object, "kind")) {
            case "Pod" -> !spec.has("enableServiceLinks");
            case "Service" -> service(spec);
            case "PersistentVolumeClaim" ->
                    spec.has("dataSource")
                            && spec.putIfAbsent("dataSourceRef", spec.get("dataSource")) == null;
            case "CertificateSigningRequest" -> signer(spec);
            default -> false;
        };
    }

    /**
     * Whether decoding or {@link #addTo} may change an object. Pods and Nodes are too many to parse
     * at each start, so their text is searched. No label or annotation can look like an array or a
     * boolean.
     */
    static boolean mayLack(String kind, byte[] json) {
        return switch (kind) {
            case "Pod" -> {
                String text = new String(json, StandardCharsets.ISO_8859_1);
                yield lacksPlural(text, "podIP")
                        || !(text.contains("\"enableServiceLinks\":true")
                                || text.contains("\"enableServiceLinks\":false"));
            }
            case "Node" -> lacksPlural(new String(json, StandardCharsets.ISO_8859_1), "podCIDR");
            case "Service", "PersistentVolumeClaim", "CertificateSigningRequest" -> true;
            default -> false;
        };
    }

    private static boolean lacksPlural(String json, String field) {
        return json.contains('"' + field + '"') && !json.contains('"' + field + "s\":[");
    }

    private static boolean plural(ObjectNode spec, String field) {
        boolean lacks = spec.has(field) && !spec.has(field + "s");
        if (lacks) {
            spec.putArray(field + "s").add(spec.get(field));
        }
        return lacks;
    }

    private static boolean service(ObjectNode spec) {
        if (Trees.text(spec, "type").equals("ExternalName")) {
            return spec.remove("internalTrafficPolicy") != null;
        }
        boolean lacked = plural(spec, "clusterIP");
        if (spec.has("ipFamilies") || !spec.has("clusterIPs")) {
            return lacked;
        }
        // A backup doesn't say which family its cluster preferred, so a headless Service gets IPv4.
        ArrayNode families = spec.putArray("ipFamilies");
        Trees.texts(spec, "clusterIPs")
                .forEach(ip -> families.add(ip.contains(":") ? "IPv6" : "IPv4"));
        if (Trees.text(spec, "clusterIP").equals("None") && spec.path("selector").isEmpty()) {
            families.add("IPv6");
        }
        spec.put("ipFamilyPolicy", families.size() == 1 ? "SingleStack" : "RequireDualStack");
        return true;
    }

    private static boolean signer(ObjectNode spec) {
        boolean lacks = Trees.text(spec, "signerName").isEmpty();
        if (lacks) {
            spec.put("signerName", "kubernetes.io/" + kubeletSigner(spec).orElse("legacy-unknown"));
        }
        return lacks;
    }

    private static Optional<String> kubeletSigner(ObjectNode spec) {
        PKCS10CertificationRequest request;
        try {
            request = SigningRequests.read(Trees.text(spec, "request"));
        } catch (IOException e) {
            return Optional.empty();
        }
        List<String> common = parts(request.getSubject(), BCStyle.CN);
        boolean node =
                parts(request.getSubject(), BCStyle.O).equals(List.of("system:nodes"))
                        && !common.isEmpty()
                        && common.getLast().startsWith("system:node:");
        GeneralNames names = SigningRequests.names(request);
        boolean hosts =
                names == null
                        || Arrays.stream(names.getNames())
                                .map(GeneralName::getTagNo)
                                .allMatch(
                                        Set.of(GeneralName.dNSName, GeneralName.iPAddress)
                                                ::contains);
        Set<String> usages = new HashSet<>(Trees.texts(spec, "usages"));
        usages.remove("key encipherment");
        return node
                        && hosts
                        && usages.equals(
                                Set.of(
                                        "digital signature",
                                        names == null ? "client auth" : "server auth"))
                ? Optional.of(names == null ? "kube-apiserver-client-kubelet" : "kubelet-serving")
                : Optional.empty();
    }

    private static List<String> parts(X500Name subject, ASN1ObjectIdentifier type) {
        return Arrays.stream(subject.getRDNs(type))
                .flatMap(part -> Arrays.stream(part.getTypesAndValues()))
                .filter(part -> part.getType().equals(type))
                .map(part -> part.getValue().toString())
                .toList();
    }
}
