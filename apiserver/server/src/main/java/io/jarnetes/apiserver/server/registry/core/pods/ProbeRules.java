package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import java.util.regex.Pattern;

/** Probes and lifecycle hooks. */
final class ProbeRules {

    private static final List<String> SCHEMES = List.of("HTTP", "HTTPS");
    private static final List<String> PROBES =
            List.of("livenessProbe", "readinessProbe", "startupProbe");
    private static final List<String> PROBE_HANDLERS =
            List.of("exec", "httpGet", "tcpSocket", "grpc");
    private static final List<String> HOOK_HANDLERS =
            List.of("exec", "httpGet", "tcpSocket", "sleep");
    private static final Pattern HEADER = Pattern.compile("[-A-Za-z0-9]+");
    private static final String INIT_ONLY =
            "may not be set for init containers without restartPolicy=Always";
    private static final List<String> COUNTS =
            List.of(
                    "initialDelaySeconds",
                    "timeoutSeconds",
                    "periodSeconds",
                    "successThreshold",
                    "failureThreshold");

    /** The pod's grace period, which is the longest time that a hook can take. */
    private final long gracePeriodSeconds;

    ProbeRules(long gracePeriodSeconds) {
        this.gracePeriodSeconds = gracePeriodSeconds;
    }

    /** Checks a container that keeps running. */
    void validate(Field container) {
        for (String hook : List.of("postStart", "preStop")) {
            container.at("lifecycle").at(hook).whenSet(each -> handler(each, HOOK_HANDLERS));
        }
        container.setAmong(PROBES).forEach(kind -> probe(kind, container.at(kind)));
    }

    /** Refuses probes and hooks of an init container that ends by itself. */
    static void forbid(Field container) {
        container.at("lifecycle").forbiddenIfSet(INIT_ONLY);
        PROBES.forEach(probe -> container.at(probe).forbiddenIfSet(INIT_ONLY));
    }

    private void probe(String kind, Field probe) {
        handler(probe, PROBE_HANDLERS);
        COUNTS.forEach(count -> probe.at(count).nonNegative());
        Field grace = probe.at("terminationGracePeriodSeconds");
        if (grace.set() && grace.number() <= 0) {
            grace.invalid("must be greater than 0");
        }
        if (kind.equals("readinessProbe")) {
            if (grace.set()) {
                grace.invalid("must not be set for readinessProbes");
            }
        } else if (probe.at("successThreshold").number() != 1) {
            probe.at("successThreshold").invalidNumber("must be 1");
        }
    }

    private void handler(Field owner, List<String> kinds) {
        List<String> given = owner.setAmong(kinds);
        if (given.isEmpty()) {
            owner.required("must specify a handler type");
            return;
        }
        Field action = owner.at(given.getFirst());
        switch (given.getFirst()) {
            case "exec" -> action.at("command").needed();
            case "httpGet" -> httpGet(action);
            case "sleep" -> sleep(action);
            default -> port(action.at("port"));
        }
        for (String kind : given.subList(1, given.size())) {
            owner.at(kind).forbidden("may not specify more than 1 handler type");
        }
    }

    private void sleep(Field action) {
        long seconds = action.at("seconds").number();
        if (seconds < 0 || seconds > gracePeriodSeconds) {
            action.invalid(
                    seconds,
                    "must be non-negative and less than terminationGracePeriodSeconds (%s)"
                            .formatted(gracePeriodSeconds));
        }
    }

    private static void httpGet(Field action) {
        action.at("path").needed();
        port(action.at("port"));
        action.at("scheme").alwaysOneOf(SCHEMES);
        Field headers = action.at("httpHeaders");
        for (Field header : headers.items()) {
            if (!HEADER.matcher(header.at("name").text()).matches()) {
                headers.invalid(
                        header.at("name").text(),
                        "a valid HTTP header must consist of alphanumeric characters or '-' (e.g."
                                + " 'X-Header-Name', regex used for validation is '[-A-Za-z0-9]+')");
            }
        }
    }

    /** A port by name or number. */
    private static void port(Field port) {
        if (port.value().isString()) {
            port.follows(NameRules::portName);
        } else {
            port.port();
        }
    }
}
