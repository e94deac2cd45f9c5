package io.jarnetes.apiserver.server.registry.storage;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** CSIDrivers: what a driver supports and needs. */
public final class CsiDrivers implements Strategy {

    public static final Declaration KIND =
            Declaration.of("storage.k8s.io", "csidrivers")
                    .generation(Generation.RAISED)
                    .conditionalUpdate()
                    .returnsDeleted()
                    .strategy(_ -> new CsiDrivers());

    private static final long MIN_TOKEN_SECONDS = 600;
    private static final long MAX_TOKEN_SECONDS = 1L << 32;

    private CsiDrivers() {}

    @Override
    public void validate(Field object) {
        Field spec = object.at("spec");
        spec.at("fsGroupPolicy").optionalOneOf(List.of("File", "None", "ReadWriteOnceWithFSType"));
        tokens(spec.at("tokenRequests"));
        List<String> modes = List.of("Persistent", "Ephemeral");
        for (Field mode : spec.at("volumeLifecycleModes").items()) {
            mode.called(spec.path() + ".volumeLifecycleModes").optionalOneOf(modes);
        }
        Field period = spec.at("nodeAllocatableUpdatePeriodSeconds");
        if (period.set() && period.number() < 10) {
            period.invalid("must be greater than or equal to 10 seconds");
        }
        if (spec.at("serviceAccountTokenInSecrets").set() && spec.at("tokenRequests").empty()) {
            spec.at("serviceAccountTokenInSecrets")
                    .invalid(
                            "serviceAccountTokenInSecrets is set but no tokenRequests are"
                                    + " specified");
        }
    }

    private static void tokens(Field requests) {
        Set<String> audiences = new HashSet<>();
        for (Field request : requests.items()) {
            if (!audiences.add(request.at("audience").text())) {
                request.at("audience").duplicate(request.at("audience").text());
                continue;
            }
            Field seconds = request.at("expirationSeconds");
            if (seconds.set() && seconds.number() < MIN_TOKEN_SECONDS) {
                seconds.invalid("may not specify a duration less than 10 minutes");
            } else if (seconds.number() > MAX_TOKEN_SECONDS) {
                seconds.invalid("may not specify a duration larger than 2^32 seconds");
            }
        }
    }

    @Override
    public void validateUpdate(Field object, ObjectNode old) {
        validate(object);
        Field spec = object.at("spec");
        spec.at("attachRequired")
                .called("spec.attachedRequired")
                .unchanged(old.path("spec").path("attachRequired"));
        spec.at("volumeLifecycleModes").unchanged(old.path("spec").path("volumeLifecycleModes"));
    }

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        JsonNode spec = object.path("spec");
        return spec.path("tokenRequests").isEmpty()
                        || Trees.same(
                                spec.path("tokenRequests"), Trees.at(old, "spec", "tokenRequests"))
                        || spec.hasNonNull("serviceAccountTokenInSecrets")
                ? List.of()
                : List.of(
                        "spec.serviceAccountTokenInSecrets is unset; if supported by this CSI"
                                + " driver, set to true to prevent possible logging of tokens in"
                                + " volume attributes");
    }
}
