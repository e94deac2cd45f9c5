package io.jarnetes.apiserver.server.registry.networking;

import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.LoadBalancerStatus;
import io.jarnetes.kubemodel.syntax.IpAddress;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Ingresses: routes from hosts and HTTP paths to Services. */
public final class Ingresses implements Strategy {

    public static final Declaration KIND =
            Declaration.of("networking.k8s.io", "ingresses")
                    .prefixInUpdates()
                    .generation(Generation.SPEC)
                    .strategy(_ -> new Ingresses());

    private static final String CLASS = "kubernetes.io/ingress.class";
    private static final List<String> PATH_TYPES =
            List.of("Exact", "ImplementationSpecific", "Prefix");
    private static final List<String> NOT_IN_PATHS = List.of("//", "/./", "/../", "%2f", "%2F");
    private static final List<String> NOT_AT_ENDS = List.of("/..", "/.");

    private Ingresses() {}

    @Override
    public void validate(Field ingress) {
        spec(ingress.at("spec"));
        Field annotation = ingress.at("metadata").at("annotations").key(CLASS);
        Field className = ingress.at("spec").at("ingressClassName");
        if (annotation.set() && className.set() && !annotation.text().equals(className.text())) {
            annotation
                    .called("annotations." + CLASS)
                    .invalid("must match `ingressClassName` when both are specified");
        }
    }

    @Override
    public void validateUpdate(Field ingress, ObjectNode old) {
        spec(ingress.at("spec"));
    }

    @Override
    public void validateStatusUpdate(Field ingress, ObjectNode old) {
        LoadBalancerStatus.validate(ingress.at("status").at("loadBalancer").at("ingress"), false);
    }

    @Override
    public List<String> warnings(ObjectNode ingress, @Nullable ObjectNode old) {
        return old == null
                        && Meta.annotations(ingress).containsKey(CLASS)
                        && !ingress.path("spec").hasNonNull("ingressClassName")
                ? List.of(
                        "annotation \"kubernetes.io/ingress.class\" is deprecated, please use"
                                + " 'spec.ingressClassName' instead")
                : List.of();
    }

    @Override
    public List<String> statusWarnings(ObjectNode ingress) {
        return Field.warnings(ingress, LoadBalancerStatus::warn);
    }

    private static void spec(Field spec) {
        if (spec.at("rules").empty() && !spec.at("defaultBackend").set()) {
            spec.invalid(null, "either `defaultBackend` or `rules` must be specified");
        }
        spec.at("defaultBackend").whenSet(Ingresses::backend);
        spec.at("rules").items().forEach(Ingresses::rule);
        for (Field tls : spec.at("tls").items()) {
            tls.at("hosts").items().forEach(host -> host.follows(Ingresses::host));
            tls.at("secretName").unlessEmpty(NameRules::dns1123Subdomain);
        }
        spec.at("ingressClassName").ifSet(NameRules::dns1123Subdomain);
    }

    private static List<String> host(String host) {
        return host.contains("*")
                ? NameRules.wildcardSubdomain(host)
                : NameRules.dns1123Subdomain(host);
    }

    private static void rule(Field rule) {
        Field host = rule.at("host");
        if (IpAddress.sloppy(host.text()) != null) {
            host.invalid("must be a DNS name, not an IP address");
        }
        host.unlessEmpty(Ingresses::host);
        if (rule.at("http").set()) {
            Field paths = rule.at("http").at("paths");
            paths.needed();
            paths.items().forEach(Ingresses::route);
        }
    }

    private static void route(Field route) {
        Field type = route.at("pathType");
        if (!type.set()) {
            type.required("pathType must be specified");
            return;
        }
        Field path = route.at("path");
        switch (type.text()) {
            case "Exact", "Prefix" -> strictPath(path);
            case "ImplementationSpecific" -> path.unlessEmpty(Ingresses::absolute);
            default -> type.optionalOneOf(PATH_TYPES);
        }
        backend(route.at("backend"));
    }

    private static List<String> absolute(String path) {
        return path.startsWith("/") ? List.of() : List.of("must be an absolute path");
    }

    private static void strictPath(Field path) {
        path.follows(Ingresses::absolute);
        for (String sequence : NOT_IN_PATHS) {
            if (path.text().contains(sequence)) {
                path.invalid("must not contain '" + sequence + "'");
            }
        }
        for (String end : NOT_AT_ENDS) {
            if (path.text().endsWith(end)) {
                path.invalid("cannot end with '" + end + "'");
            }
        }
    }

    private static void backend(Field backend) {
        boolean resource = backend.at("resource").set();
        boolean service = backend.at("service").set();
        if (resource && service) {
            backend.invalid("", "cannot set both resource and service backends");
        } else if (resource) {
            reference(backend.at("resource"));
        } else if (service) {
            serviceBackend(backend);
        } else {
            backend.invalid("", "resource or service backend is required");
        }
    }

    /** Checks a reference to an object of any kind. */
    static void reference(Field reference) {
        reference.at("apiGroup").ifSet(NameRules::dns1123Subdomain);
        reference.at("kind").needed(text -> NameRules.pathSegment(text, false));
        reference.at("name").needed(text -> NameRules.pathSegment(text, false));
    }

    private static void serviceBackend(Field backend) {
        Field service = backend.at("service");
        service.at("name").needed(NameRules::dns1123Label);
        Field name = service.at("port").at("name");
        Field number = service.at("port").at("number");
        if (!name.empty() && number.number() != 0) {
            backend.invalid("", "cannot set both port name & port number");
        } else if (!name.empty()) {
            name.follows(NameRules::portName);
        } else if (number.number() != 0) {
            number.port();
        } else {
            backend.required("port name or number is required");
        }
    }
}
