package io.jarnetes.apiserver.server.registry.core;

import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.core.pods.PodParts;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.selectors.FieldLabels;
import io.jarnetes.apiserver.server.registry.validation.AddressRules;
import io.jarnetes.apiserver.server.registry.validation.AddressWarnings;
import io.jarnetes.apiserver.server.registry.validation.EmbeddedJson;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.InternalForm;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import io.jarnetes.text.GoQuote;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Nodes: taints, address ranges, and the resources in their status. */
public final class Nodes implements Strategy {

    public static final Declaration KIND =
            Declaration.of("", "nodes")
                    .prefixInUpdates()
                    // Kubelets register their node together with its status, in one request.
                    .statusAtCreation()
                    .disabled("spec.configSource", "spec.podPreemptionPolicy", "status.config")
                    .selectors(FieldLabels.of().flag("spec.unschedulable"))
                    .strategy(_ -> new Nodes());

    private static final List<String> EFFECTS =
            List.of("NoSchedule", "PreferNoSchedule", "NoExecute");
    private static final String TAINTS = "scheduler.alpha.kubernetes.io/taints";
    private static final String AVOID_PODS = "scheduler.alpha.kubernetes.io/preferAvoidPods";
    private static final int MAX_FEATURE_BYTES = 253;
    private static final Pattern FEATURE =
            Pattern.compile("[A-Z]\\p{Alnum}*(/\\p{Alpha}\\p{Alnum}*)*");

    private Nodes() {}

    @Override
    public void prepareForCreate(RequestContext context, ObjectNode node) {
        fillAllocatable(node);
    }

    @Override
    public void prepareForUpdate(RequestContext context, ObjectNode node, ObjectNode old) {
        fillAllocatable(node);
    }

    @Override
    public void prepareForStatusUpdate(RequestContext context, ObjectNode node, ObjectNode old) {
        fillAllocatable(node);
    }

    /** An empty {@code allocatable} gets no default in a request, but does once it is stored. */
    private static void fillAllocatable(ObjectNode node) {
        if (node.get("status") instanceof ObjectNode status
                && status.path("allocatable").isEmpty()
                && status.has("capacity")) {
            status.set("allocatable", status.get("capacity").deepCopy());
        }
    }

    @Override
    public void validate(Field node) {
        annotations(node);
        taints(node);
        resources(node);
        Field swap = node.at("status").at("nodeInfo").at("swap").at("capacity");
        if (swap.set() && swap.number() <= 0) {
            swap.called("metadata.nodeSwapStatus.capacity").invalid("must be greater than zero");
        }
        features(node);
        Field ranges = node.at("spec").at("podCIDRs");
        ranges.items().forEach(range -> range.follows(AddressRules::cidr));
        if (!AddressRules.onePerFamily(ranges.texts())) {
            ranges.invalid("may specify no more than one CIDR for each IP family");
        }
    }

    private static void annotations(Field node) {
        Field annotations = node.at("metadata").at("annotations");
        taintList(EmbeddedJson.annotation(annotations, TAINTS, "[]core.Taint"));
        Field avoided =
                EmbeddedJson.annotation(
                        annotations.called(annotations.at("AvoidPods").path()),
                        AVOID_PODS,
                        "v1.AvoidPods");
        for (Field each :
                avoided.at("preferAvoidPods").called(annotations.at(AVOID_PODS).path()).items()) {
            Field owner = each.at("podSignature").at("podController");
            if (!owner.set()) {
                each.at("PodSignature").required("");
            } else if (!owner.at("controller").flag()) {
                each.at("PodSignature.PodController.Controller")
                        .invalid(false, "must point to a controller");
            }
        }
    }

    /** Upstream's errors name the path metadata.taints. */
    private static void taints(Field node) {
        taintList(node.at("spec").at("taints").called("metadata.taints"));
    }

    private static void taintList(Field taints) {
        Set<List<String>> seen = new HashSet<>();
        for (Field taint : taints.items()) {
            taint.at("key").follows(NameRules::qualifiedName);
            List<String> complaints = NameRules.labelValue(taint.at("value").text());
            if (!complaints.isEmpty()) {
                taint.at("value").invalid(String.join(";", complaints));
            }
            taint.at("effect").nonEmptyOneOf(EFFECTS);
            if (!seen.add(List.of(taint.at("key").text(), taint.at("effect").text()))) {
                taint.duplicate(
                        InternalForm.of("Taint", taint.value()),
                        "taints must be unique by key and effect pair");
            }
        }
    }

    private static void resources(Field node) {
        for (String list : List.of("capacity", "allocatable")) {
            Field amounts = node.at("status").at(list);
            for (String name : amounts.value().propertyNames()) {
                PodParts.amount(name, amounts.at(name));
            }
        }
    }

    private static void features(Field node) {
        String previous = null;
        for (Field feature : node.at("status").at("declaredFeatures").items()) {
            int order = previous == null ? 1 : feature.text().compareTo(previous);
            if (order == 0) {
                feature.duplicate();
            } else if (order < 0) {
                feature.invalid("list must be sorted alphabetically");
            }
            previous = feature.text();
            String invalid = "invalid feature name " + GoQuote.of(previous) + ": must ";
            if (feature.bytes() > MAX_FEATURE_BYTES) {
                feature.invalid(invalid + "be no more than " + MAX_FEATURE_BYTES + " characters");
            } else if (!FEATURE.matcher(previous).matches()) {
                feature.invalid(
                        invalid
                                + "start with an UpperCamelCase segment, with subsequent segments separated by '/' (e.g., MyFeature or MyFeature/mySubFeature), and contain only alphanumeric characters and slashes");
            }
        }
    }

    /** Upstream checks the whole node and then the change, and taints in both. */
    @Override
    public void validateUpdate(Field node, ObjectNode old) {
        validate(node);
        validateStatusUpdate(node, old);
    }

    @Override
    public void validateStatusUpdate(Field node, ObjectNode old) {
        annotations(node);
        resources(node);
        features(node);
        Set<JsonNode> addresses = new HashSet<>();
        for (Field address : node.at("status").at("addresses").items()) {
            if (!addresses.add(address.value())) {
                address.duplicate(InternalForm.of("NodeAddress", address.value()));
            }
        }
        Field spec = node.at("spec");
        JsonNode ranges = old.path("spec").path("podCIDRs");
        if (!ranges.isEmpty() && !ranges.equals(spec.at("podCIDRs").value())) {
            spec.at("podCIDRs")
                    .forbidden("node updates may not change podCIDR except from \"\" to valid");
        }
        String provider = old.path("spec").path("providerID").asString("");
        if (!provider.isEmpty() && !provider.equals(spec.at("providerID").text())) {
            Field id = spec.at("providerID");
            id.invalid(null, id.empty() ? "field cannot be cleared once set" : Field.MODIFIED);
        }
        taints(node);
        if (!spec.at("externalID").text().equals(Trees.text(old, "spec", "externalID"))) {
            spec.at("externalID").forbidden("may not be updated");
        }
    }

    @Override
    public List<String> warnings(ObjectNode node, @Nullable ObjectNode old) {
        return Field.warnings(node, whole -> warn(whole.at("spec")));
    }

    private static void warn(Field spec) {
        if (!spec.at("externalID").empty()) {
            spec.at("externalID").warn("this field is deprecated, and is unused by Kubernetes");
        }
        spec.at("podCIDRs").items().forEach(AddressWarnings::cidr);
    }
}
