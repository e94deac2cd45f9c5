package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.server.registry.validation.EmbeddedJson;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.PathRules;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.text.GoQuote;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Annotations of pods that the kubelet or a controller acts on. */
final class PodAnnotations {

    private static final String TOLERATIONS = "scheduler.alpha.kubernetes.io/tolerations";
    private static final String DELETION_COST = "controller.kubernetes.io/pod-deletion-cost";
    static final String POD_SECCOMP = "seccomp.security.alpha.kubernetes.io/pod";
    static final String CONTAINER_SECCOMP = "container.seccomp.security.alpha.kubernetes.io/";
    private static final Pattern COST = Pattern.compile("0|[1-9][0-9]{0,9}|-0*[0-9]{1,10}");

    private PodAnnotations() {}

    static void validate(Field annotations, Field spec) {
        if (annotations.empty()) {
            return;
        }
        Field mirror = annotations.key(Pod.MIRROR);
        if (mirror.set() && spec.at("nodeName").empty()) {
            mirror.invalid("must set spec.nodeName if mirror pod annotation is set");
        }
        SchedulingRules.tolerations(
                EmbeddedJson.annotation(annotations, TOLERATIONS, "[]core.Toleration"));
        annotations.key(DELETION_COST).ifSet(PodAnnotations::cost);
        seccomp(annotations.at(POD_SECCOMP));
        for (String key : annotations.value().propertyNames()) {
            if (key.startsWith(CONTAINER_SECCOMP)) {
                seccomp(annotations.at(key));
            }
        }
        for (String key : annotations.value().propertyNames()) {
            if (key.startsWith(AppArmor.PREFIX)) {
                appArmor(annotations.key(key), key.substring(AppArmor.PREFIX.length()), spec);
            }
        }
    }

    private static List<String> cost(String text) {
        boolean valid =
                COST.matcher(text).matches() && Long.parseLong(text) == (int) Long.parseLong(text);
        return valid ? List.of() : List.of("must be a 32bit integer");
    }

    private static void seccomp(Field annotation) {
        String type = type(annotation.text(), "seccomp");
        if (type.equals("Localhost")) {
            String file = annotation.text().substring(AppArmor.LOCALHOST.length());
            annotation.invalid(file, PathRules.descending(file));
        } else if (annotation.set() && type.isEmpty()) {
            annotation.invalid("must be a valid seccomp profile");
        }
    }

    private static void appArmor(Field annotation, String container, Field spec) {
        if (PodLists.containers(spec).stream()
                .noneMatch(each -> each.at("name").text().equals(container))) {
            annotation.invalid(container, "container not found");
        }
        if (!annotation.empty() && type(annotation.text(), "apparmor").isEmpty()) {
            annotation.invalid("invalid AppArmor profile name: " + GoQuote.of(annotation.text()));
        }
    }

    /** The type of profile that an annotation stands for; empty if it is invalid. */
    private static String type(String annotation, String what) {
        return switch (annotation) {
            case "unconfined" -> "Unconfined";
            case "runtime/default" -> "RuntimeDefault";
            case "docker/default" -> what.equals("seccomp") ? "RuntimeDefault" : "";
            default -> annotation.startsWith(AppArmor.LOCALHOST) ? "Localhost" : "";
        };
    }

    /** Checks that the annotations for profiles say the same as the fields that replace them. */
    static void matchFields(JsonNode annotations, Field spec) {
        if (annotations.isEmpty()) {
            return;
        }
        match(
                annotations.path(POD_SECCOMP),
                spec.at("securityContext").at("seccompProfile"),
                "seccomp");
        List<Field> containers = PodLists.containers(spec);
        for (Field each : containers) {
            match(
                    annotations.path(CONTAINER_SECCOMP + each.at("name").text()),
                    each.at("securityContext").at("seccompProfile"),
                    "seccomp");
        }
        if (spec.at("os").at("name").text().equals("windows")) {
            return;
        }
        Field common = spec.at("securityContext").at("appArmorProfile");
        for (Field each : containers) {
            Field own = each.at("securityContext").at("appArmorProfile");
            match(
                    annotations.path(AppArmor.PREFIX + each.at("name").text()),
                    own.set() ? own : common.called(own.path()),
                    "apparmor");
        }
    }

    private static void match(JsonNode annotation, Field profile, String what) {
        Field type = profile.at("type");
        if (!annotation.isString() || !SecurityRules.PROFILES.contains(type.text())) {
            return;
        }
        Field file = profile.at("localhostProfile");
        if (!type.text().equals(type(annotation.asString(), what))) {
            type.forbidden(what + " type in annotation and field must match");
        } else if (type.text().equals("Localhost")
                && !annotation.asString().equals(AppArmor.LOCALHOST + file.text())) {
            file.forbidden(what + " profile in annotation and field must match");
        }
    }

    /**
     * Checks an update of a pod or its status. A mirror pod gives its node no rights to the objects
     * that it names, so no pod may become one or stop being one.
     */
    static void validateUpdate(Field pod, JsonNode old) {
        Field annotations = pod.at("metadata").at("annotations");
        JsonNode before = old.path("metadata").path("annotations");
        if (before.equals(annotations.value())) {
            return;
        }
        for (String key : before.propertyNames()) {
            if (!before.path(key).equals(annotations.value().path(key))) {
                refuse(annotations, key, "remove or update");
            }
        }
        for (String key : annotations.value().propertyNames()) {
            if (!before.has(key)) {
                refuse(annotations, key, "add");
            }
        }
        validate(annotations, pod.at("spec"));
    }

    private static void refuse(Field annotations, String key, String change) {
        if (key.startsWith(AppArmor.PREFIX)) {
            annotations.key(key).forbidden("may not " + change + " AppArmor annotations");
        } else if (key.equals(Pod.MIRROR)) {
            annotations.key(key).forbidden("may not " + change + " mirror pod annotation");
        }
    }
}
