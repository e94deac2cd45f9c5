package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.PathRules;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Volumes whose files the kubelet writes: Secrets, ConfigMaps, tokens and fields of the pod. */
final class FileVolumes {

    private static final List<String> PROJECTIONS =
            List.of(
                    "secret",
                    "configMap",
                    "downwardAPI",
                    "serviceAccountToken",
                    "clusterTrustBundle",
                    "podCertificate");
    private static final int MAX_MODE = 0777;
    private static final long MIN_TOKEN_SECONDS = 600;
    private static final long MAX_TOKEN_SECONDS = 1L << 32;

    private FileVolumes() {}

    /**
     * @param name the field that names the Secret or ConfigMap
     */
    static void keyed(Field source, String name) {
        source.at(name).needed();
        mode(source.at("defaultMode"));
        source.at("items").items().forEach(FileVolumes::keyedFile);
    }

    private static void keyedFile(Field file) {
        file.at("key").needed();
        file.at("path").needed(PathRules::inVolume);
        mode(file.at("mode"));
    }

    private static void mode(Field mode) {
        if (mode.number() < 0 || mode.number() > MAX_MODE) {
            mode.invalid("must be a number between 0 and 0777 (octal), both inclusive");
        }
    }

    static void downward(Field source) {
        mode(source.at("defaultMode"));
        downwardFiles(source);
    }

    private static void downwardFiles(Field source) {
        for (JsonNode item : source.at("items").value()) {
            // Upstream's errors name the source, not its item.
            Field file = source.holding(item);
            file.at("path").needed(PathRules::inVolume);
            Field resource = file.at("resourceFieldRef");
            if (file.at("fieldRef").set()) {
                EnvRules.field(file.at("fieldRef"), EnvRules.VOLUME_FIELDS);
                if (resource.set()) {
                    file.invalid(
                            "resource",
                            "fieldRef and resourceFieldRef can not be specified simultaneously");
                }
            } else if (resource.set()) {
                EnvRules.resource(resource, true);
            } else {
                file.required("one of fieldRef and resourceFieldRef is required");
            }
            mode(file.at("mode"));
        }
    }

    static void projected(Field volume) {
        mode(volume.at("defaultMode"));
        Set<String> paths = new HashSet<>();
        for (Field each : volume.at("sources").items()) {
            List<String> kinds = each.setAmong(PROJECTIONS);
            for (String kind : kinds) {
                Field source = each.at(kind);
                switch (kind) {
                    case "downwardAPI" -> downwardFiles(source);
                    case "serviceAccountToken" -> token(source, volume);
                    case "clusterTrustBundle" ->
                            CertificateSources.trustBundle(source, paths, volume);
                    case "podCertificate" ->
                            CertificateSources.podCertificate(source, paths, volume);
                    default -> keyed(source, "name");
                }
                conflicts(source, kind, paths, volume);
            }
            if (kinds.size() > 1) {
                each.forbidden("may not specify more than 1 volume type per source");
            }
        }
    }

    /** Reports two files with the same path, one of which would be hidden. */
    private static void conflicts(Field source, String kind, Set<String> paths, Field volume) {
        for (Field file : source.at("items").items()) {
            String path = file.at("path").text();
            if (!path.isEmpty() && !paths.add(path)) {
                String shown = kind.equals("downwardAPI") ? path : source.at("name").text();
                volume.invalid(shown, "conflicting duplicate paths");
            }
        }
    }

    private static void token(Field token, Field volume) {
        Field seconds = token.at("expirationSeconds");
        if (seconds.number() < MIN_TOKEN_SECONDS) {
            seconds.invalidNumber("may not specify a duration less than 10 minutes");
        } else if (seconds.number() > MAX_TOKEN_SECONDS) {
            seconds.invalid("may not specify a duration larger than 2^32 seconds");
        }
        // Upstream's error names the volume, not its source.
        volume.holding(token.value()).at("path").needed(PathRules::inVolume);
    }
}
