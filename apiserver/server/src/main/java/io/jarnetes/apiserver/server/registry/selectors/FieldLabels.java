package io.jarnetes.apiserver.server.registry.selectors;

import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.kubemodel.syntax.SelectorException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The fields by which a kind can be selected, and their values. */
public final class FieldLabels {

    private static final FieldLabels METADATA = new FieldLabels(null, Map.of());

    private static final List<String> EVENT_FIELDS =
            List.of(
                    "involvedObject.kind",
                    "involvedObject.namespace",
                    "involvedObject.name",
                    "involvedObject.uid",
                    "involvedObject.apiVersion",
                    "involvedObject.resourceVersion",
                    "involvedObject.fieldPath",
                    "reason",
                    "reportingComponent",
                    "source",
                    "type");

    /** By plural and group, such as {@code pods} or {@code jobs.batch}. */
    private static final Map<String, FieldLabels> KINDS = kinds();

    /** Null for kinds that have only {@code metadata.name} and {@code metadata.namespace}. */
    private final @Nullable Set<String> names;

    private final Map<String, String> renamed;

    private FieldLabels(@Nullable Set<String> names, Map<String, String> renamed) {
        this.names = names;
        this.renamed = renamed;
    }

    /** The fields of a resource, which is named as messages name it. */
    public static FieldLabels of(String resource) {
        return KINDS.getOrDefault(resource, METADATA);
    }

    /** The fields of a kind that declares them, in upstream's dotted form. */
    public static FieldLabels declared(List<String> fields) {
        return fields(fields);
    }

    private static Map<String, FieldLabels> kinds() {
        Map<String, FieldLabels> kinds = new HashMap<>();
        kinds.put(
                "pods",
                new FieldLabels(
                        Set.of(
                                "spec.nodeName",
                                "spec.restartPolicy",
                                "spec.schedulerName",
                                "spec.serviceAccountName",
                                "spec.hostNetwork",
                                "status.phase",
                                "status.podIP",
                                "status.podIPs",
                                "status.nominatedNodeName"),
                        Map.of("spec.host", "spec.nodeName")));
        kinds.put("events", fields(EVENT_FIELDS));
        kinds.put(
                "events.events.k8s.io",
                new FieldLabels(
                        Set.copyOf(EVENT_FIELDS),
                        Map.of(
                                "regarding.kind", "involvedObject.kind",
                                "regarding.namespace", "involvedObject.namespace",
                                "regarding.name", "involvedObject.name",
                                "regarding.uid", "involvedObject.uid",
                                "regarding.apiVersion", "involvedObject.apiVersion",
                                "regarding.resourceVersion", "involvedObject.resourceVersion",
                                "regarding.fieldPath", "involvedObject.fieldPath",
                                "reportingController", "reportingComponent")));
        kinds.put("nodes", fields(List.of("spec.unschedulable")));
        kinds.put("namespaces", fields(List.of("status.phase")));
        kinds.put("secrets", fields(List.of("type")));
        kinds.put("services", fields(List.of("spec.clusterIP", "spec.type")));
        kinds.put("replicationcontrollers", fields(List.of("status.replicas")));
        kinds.put("jobs.batch", fields(List.of("status.successful")));
        kinds.put(
                "certificatesigningrequests.certificates.k8s.io",
                fields(List.of("spec.signerName")));
        kinds.put(
                "resourceslices.resource.k8s.io", fields(List.of("spec.nodeName", "spec.driver")));
        return kinds;
    }

    private static FieldLabels fields(List<String> names) {
        return new FieldLabels(Set.copyOf(names), Map.of());
    }

    /**
     * The selector in our own field names.
     *
     * @throws SelectorException for a field by which the kind can't be selected
     */
    public FieldSelector check(FieldSelector selector) throws SelectorException {
        FieldSelector ours = selector.renamed(name -> renamed.getOrDefault(name, name));
        for (FieldSelector.Term term : ours.terms()) {
            String field = term.field();
            if (field.equals("metadata.name") || field.equals("metadata.namespace")) {
                continue;
            }
            if (names == null) {
                throw new SelectorException(
                        "\""
                                + field
                                + "\" is not a known field selector: only \"metadata.name\","
                                + " \"metadata.namespace\"");
            }
            if (!names.contains(field)) {
                throw new SelectorException("field label not supported: " + field);
            }
        }
        return ours;
    }

    /** The value of a field that {@link #check} has accepted. */
    public static String value(StoredObject object, String field) {
        return object.field(field, each -> read(each, field));
    }

    private static String read(StoredObject object, String field) {
        return switch (field) {
            case "spec.unschedulable", "spec.hostNetwork" ->
                    Boolean.toString(object.at(field).asBoolean(false));
            case "status.replicas" -> Long.toString(object.at(field).asLong(0));
            case "status.successful" -> Long.toString(object.at("status.succeeded").asLong(0));
            case "source" -> {
                String component = object.at("source.component").asString("");
                yield component.isEmpty()
                        ? object.at("reportingComponent").asString("")
                        : component;
            }
            case "status.podIPs" -> {
                JsonNode ips = object.at(field);
                StringBuilder text = new StringBuilder();
                ips.forEach(ip ->
                        text.append(text.isEmpty() ? "" : ",").append(ip.path("ip").asString("")));
                yield text.toString();
            }
            default -> object.at(field).asString("");
        };
    }
}
