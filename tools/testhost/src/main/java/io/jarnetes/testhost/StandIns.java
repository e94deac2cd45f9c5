package io.jarnetes.testhost;

import io.jarnetes.apiserver.server.lab.TestOverrides;
import io.jarnetes.apiserver.server.lab.TestOverrides.Name;
import io.jarnetes.apiserver.server.reviews.Redirects.Redirect;
import io.jarnetes.cluster.network.ApiProbe;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.Urls;
import io.jarnetes.pki.SelfSigned;
import io.jarnetes.text.pem.Pem;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Lets a test take the place of an operator's Pod, with its ServiceAccount and its webhooks. */
public final class StandIns {

    private static final String ADMISSION = "/apis/admissionregistration.k8s.io/v1/";
    private static final List<String> CONFIGURATIONS =
            List.of(
                    ADMISSION + "mutatingwebhookconfigurations",
                    ADMISSION + "validatingwebhookconfigurations",
                    "/apis/apiextensions.k8s.io/v1/customresourcedefinitions");

    private final Running running;
    private final TestOverrides overrides;
    private final Path dataDir;

    StandIns(Running running, TestOverrides overrides, Path dataDir) {
        this.running = running;
        this.overrides = overrides;
        this.dataDir = dataDir;
    }

    /** Returns the token of {@code NAMESPACE/NAME}, once all RBAC rules so far apply. */
    public String token(String argument) {
        Name account = name(argument);
        try (ApiProbe api = running.api()) {
            if (!exists(api, "serviceaccounts", account)) {
                // A new namespace gets its default account a moment later.
                running.awaitReactions();
                if (!exists(api, "serviceaccounts", account)) {
                    throw new UserException(
                            "there is no ServiceAccount \"%s\" in the namespace \"%s\"; create or load it first"
                                    .formatted(account.name(), account.namespace()));
                }
            }
        }
        running.catchUp();
        return overrides.token(account);
    }

    /**
     * Redirects a Service's webhooks to a port on loopback.
     *
     * @param argument {@code NAMESPACE/NAME PORT}
     * @return the folder with {@code tls.crt} and {@code tls.key}, relative to the data directory
     */
    public String redirect(String argument) {
        String[] words = argument.split(" +", 2);
        Name service = name(words[0]);
        int port = words.length == 2 && Urls.isPort(words[1]) ? Integer.parseInt(words[1]) : 0;
        if (port == 0) {
            throw new UserException("needs the port of the webhooks' server, from 1 to 65535");
        }
        requireKnown(service);
        String folder = "webhooks/" + service.namespace() + "_" + service.name();
        Path certificate = dataDir.resolve(folder).resolve("tls.crt");
        String host = service.name() + "." + service.namespace() + ".svc";
        SelfSigned.ensure(
                certificate,
                certificate.resolveSibling("tls.key"),
                List.of("localhost", "127.0.0.1", host),
                Clock.systemUTC(),
                new SecureRandom());
        running.catchUp();
        overrides.redirect(service, new Redirect(port, Pem.read(certificate)));
        // The garbage collector may have failed to list objects that need a conversion. We can't
        // wait for it, because the test's server may start only after this call.
        running.endBackOffs();
        return folder;
    }

    public void endRedirect(String argument) {
        overrides.endRedirect(name(argument));
    }

    /** Refuses a mistyped Service, with which a test would pass although no webhook is called. */
    private void requireKnown(Name service) {
        try (ApiProbe api = running.api()) {
            if (exists(api, "services", service)) {
                return;
            }
            List<String> named =
                    CONFIGURATIONS.stream()
                            .map(api::ask)
                            .filter(Running::found)
                            .flatMap(list -> list.items().stream())
                            .flatMap(StandIns::services)
                            .distinct()
                            .sorted()
                            .toList();
            if (!named.contains(service.toString())) {
                throw new UserException(
                        "there is no such Service, and no webhook names it; "
                                + (named.isEmpty()
                                        ? ""
                                        : "the webhooks name " + String.join(", ", named) + "; ")
                                + "check the name, or create the Service first");
            }
        }
    }

    /** The Services that a webhook configuration or a CRD names. */
    private static Stream<String> services(JsonNode object) {
        return Stream.concat(
                        Trees.objects(object, "webhooks").stream(),
                        Stream.of(Trees.at(object, "spec", "conversion", "webhook")))
                .map(webhook -> Trees.at(webhook, "clientConfig", "service"))
                .filter(JsonNode::isObject)
                .map(service ->
                        Trees.text(service, "namespace") + "/" + Trees.text(service, "name"));
    }

    private static boolean exists(ApiProbe api, String resource, Name object) {
        return Running.found(
                api.ask(
                        "/api/v1/namespaces/%s/%s/%s"
                                .formatted(object.namespace(), resource, object.name())));
    }

    private static Name name(String text) {
        if (!text.matches("[a-z0-9-]+/[a-z0-9][a-z0-9.-]*")) {
            throw new UserException("needs NAMESPACE/NAME in lower case, such as default/operator");
        }
        String[] parts = text.split("/", 2);
        return new Name(parts[0], parts[1]);
    }
}
