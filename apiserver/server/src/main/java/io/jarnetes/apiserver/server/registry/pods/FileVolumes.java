package io.jarnetes.apiserver.server.registry.pods;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.validation.PathRules;
import io.jarnetes.kubemodel.Trees;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Volumes whose files the kubelet writes: Secrets, ConfigMaps, tokens and fields of the pod. */
final class FileVolumes {

    private static final String MODE =
            "must be a number between 0 and 0777 (octal), both inclusive";
    private static final int MAX_MODE = 0777;
    private static final long MIN_TOKEN_SECONDS = 600;
    private static final long MAX_TOKEN_SECONDS = 1L << 32;

    private FileVolumes() {}

    static void validate(String type, JsonNode source, String at, FieldErrors errors) {
        switch (type) {
            case "secret" -> keyed(source, "secretName", at, errors);
            case "configMap" -> keyed(source, "name", at, errors);
            case "projected" -> projected(source, at, errors);
            default -> {
                mode(source, "defaultMode", at, errors);
                downward(source.path("items"), at, errors);
            }
        }
    }

    private static void keyed(JsonNode source, String name, String at, FieldErrors errors) {
        Checks.required(source, at, name, errors);
        mode(source, "defaultMode", at, errors);
        items(source.path("items"), at + ".items", errors);
    }

    private static void items(JsonNode items, String path, FieldErrors errors) {
        for (int i = 0; i < items.size(); i++) {
            String at = path + "[" + i + "]";
            Checks.required(items.path(i), at, "key", errors);
            Checks.required(items.path(i), at, "path", errors);
            localPath(Trees.text(items.path(i), "path"), at + ".path", errors);
            mode(items.path(i), "mode", at, errors);
        }
    }

    private static void mode(JsonNode source, String field, String at, FieldErrors errors) {
        JsonNode mode = source.path(field);
        if (mode.isNumber() && (mode.asLong() < 0 || mode.asLong() > MAX_MODE)) {
            errors.invalid(at + "." + field, mode, MODE);
        }
    }

    private static void localPath(String path, String at, FieldErrors errors) {
        errors.invalid(at, path, PathRules.inVolume(path));
    }

    private static void downward(JsonNode items, String at, FieldErrors errors) {
        for (JsonNode item : items) {
            Checks.required(item, at, "path", errors);
            localPath(Trees.text(item, "path"), at + ".path", errors);
            boolean field = Trees.present(item, "fieldRef");
            boolean resource = Trees.present(item, "resourceFieldRef");
            if (field) {
                EnvRules.field(
                        item.path("fieldRef"), at + ".fieldRef", EnvRules.VOLUME_FIELDS, errors);
                if (resource) {
                    errors.invalid(
                            at,
                            "resource",
                            "fieldRef and resourceFieldRef can not be specified simultaneously");
                }
            } else if (resource) {
                EnvRules.resource(
                        item.path("resourceFieldRef"), at + ".resourceFieldRef", true, errors);
            } else {
                errors.required(at, "one of fieldRef and resourceFieldRef is required");
            }
            mode(item, "mode", at, errors);
        }
    }

    private static void projected(JsonNode source, String at, FieldErrors errors) {
        mode(source, "defaultMode", at, errors);
        JsonNode sources = source.path("sources");
        Set<String> paths = new HashSet<>();
        for (int i = 0; i < sources.size(); i++) {
            JsonNode each = sources.path(i);
            String place = at + ".sources[" + i + "]";
            int kinds = 0;
            for (String kind : List.of("secret", "configMap")) {
                if (Trees.present(each, kind)) {
                    kinds++;
                    Checks.required(each.path(kind), place + "." + kind, "name", errors);
                    items(each.path(kind).path("items"), place + "." + kind + ".items", errors);
                    conflicts(each.path(kind), paths, at, errors);
                }
            }
            if (Trees.present(each, "downwardAPI")) {
                kinds++;
                downward(each.path("downwardAPI").path("items"), place + ".downwardAPI", errors);
                conflicts(each.path("downwardAPI"), paths, at, errors);
            }
            if (Trees.present(each, "serviceAccountToken")) {
                kinds++;
                token(each.path("serviceAccountToken"), place + ".serviceAccountToken", errors);
            }
            if (Trees.present(each, "clusterTrustBundle")
                    || Trees.present(each, "podCertificate")) {
                kinds++;
            }
            if (kinds > 1) {
                errors.forbidden(place, "may not specify more than 1 volume type per source");
            }
        }
    }

    /** Reports two files with the same path, one of which would be hidden. */
    private static void conflicts(
            JsonNode source, Set<String> paths, String at, FieldErrors errors) {
        for (JsonNode item : source.path("items")) {
            String path = Trees.text(item, "path");
            if (!path.isEmpty() && !paths.add(path)) {
                String shown = source.has("name") ? Trees.text(source, "name") : path;
                errors.invalid(at, shown, "conflicting duplicate paths");
            }
        }
    }

    private static void token(JsonNode token, String at, FieldErrors errors) {
        long seconds = token.path("expirationSeconds").asLong(0);
        if (seconds < MIN_TOKEN_SECONDS) {
            errors.invalid(
                    at + ".expirationSeconds",
                    seconds,
                    "may not specify a duration less than 10 minutes");
        } else if (seconds > MAX_TOKEN_SECONDS) {
            errors.invalid(
                    at + ".expirationSeconds",
                    seconds,
                    "may not specify a duration larger than 2^32 seconds");
        }
        // Upstream's error names the volume, not its source.
        String volume = at.substring(0, at.indexOf(".sources["));
        Checks.required(token, volume, "path", errors);
        localPath(Trees.text(token, "path"), volume + ".path", errors);
    }
}
