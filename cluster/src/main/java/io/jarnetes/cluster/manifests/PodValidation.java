package io.jarnetes.cluster.manifests;

import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.Decoded;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.schema.defaults.Defaults;
import io.jarnetes.apiserver.server.admission.plugins.PodReferences;
import io.jarnetes.apiserver.server.registry.core.pods.PodRules;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.MetaValidation;
import io.jarnetes.apiserver.server.registry.validation.NameRule;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.node.StaticPod;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Validates a manifest as a kubelet does, which is with the API server's code. */
final class PodValidation {

    private static final int SHOWN_ERRORS = 5;

    private static final TreeCodec CODEC = TreeCodec.of(Schema.builtIn());
    private static final Defaults DEFAULTS = new Defaults(Schema.builtIn(), InstantSource.system());

    private PodValidation() {}

    /** Why a kubelet would refuse the manifest; empty if it wouldn't. */
    static Optional<String> refusal(Manifest manifest) {
        try {
            Decoded decoded = decode(manifest);
            List<String> errors = errors(decoded.object());
            // A misspelt or repeated key is often the cause of the errors.
            List<String> shown =
                    Stream.concat(errors.stream(), decoded.strictErrors().stream().limit(1))
                            .toList();
            return Optional.of(String.join("; ", shown)).filter(_ -> !errors.isEmpty());
        } catch (DecodeException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** The keys that a kubelet drops without a word, because they are unknown or repeated. */
    static List<String> droppedKeys(Manifest manifest) {
        try {
            return decode(manifest).strictErrors().stream().limit(SHOWN_ERRORS).toList();
        } catch (DecodeException e) {
            return List.of();
        }
    }

    /** The Pod without its unknown fields. */
    static ObjectNode knownFields(Manifest manifest) {
        try {
            return decode(manifest).object();
        } catch (DecodeException e) {
            return manifest.pod();
        }
    }

    private static Decoded decode(Manifest manifest) throws DecodeException {
        return CODEC.decode(
                manifest.text().getBytes(StandardCharsets.UTF_8),
                MediaType.YAML,
                GroupVersionKind.of(manifest.pod()));
    }

    private static List<String> errors(ObjectNode pod) {
        if (Trees.name(pod).isEmpty()) {
            return List.of("metadata.name is missing");
        }
        DEFAULTS.apply(pod);
        StaticPod.assignToNode(pod);
        FieldErrors errors = new FieldErrors();
        MetaValidation.validate(Field.of(pod, errors), true, NameRule.SUBDOMAIN);
        new PodRules(true).validateCreate(Field.of(pod, errors));
        return Stream.concat(
                        errors.all().stream().map(Object::toString),
                        PodReferences.first(pod.path("spec")).stream()
                                .map(kind -> "static pods may not reference " + kind))
                .limit(SHOWN_ERRORS)
                .toList();
    }
}
