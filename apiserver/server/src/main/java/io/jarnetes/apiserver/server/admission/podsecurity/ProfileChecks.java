package io.jarnetes.apiserver.server.admission.podsecurity;

import static io.jarnetes.apiserver.server.admission.podsecurity.PodView.security;
import static io.jarnetes.apiserver.server.admission.podsecurity.PodView.text;
import static io.jarnetes.apiserver.server.admission.podsecurity.Violation.named;
import static io.jarnetes.apiserver.server.admission.podsecurity.Violation.plural;
import static io.jarnetes.apiserver.server.admission.podsecurity.Violation.quoted;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** AppArmor and seccomp profiles, in fields and in the annotations that came before the fields. */
final class ProfileChecks {

    private static final String APP_ARMOR = "container.apparmor.security.beta.kubernetes.io/";
    private static final String SECCOMP_POD = "seccomp.security.alpha.kubernetes.io/pod";
    private static final String SECCOMP_CONTAINER =
            "container.seccomp.security.alpha.kubernetes.io/";
    private static final Set<String> ALLOWED = Set.of("RuntimeDefault", "Localhost");

    private ProfileChecks() {}

    static @Nullable Violation appArmor(PodView pod) {
        Set<String> values = new TreeSet<>();
        boolean whole = forbidden(pod.security(), "appArmorProfile", values);
        List<String> bad =
                pod.containers(each -> forbidden(security(each), "appArmorProfile", values));
        List<String> annotations =
                annotations(pod, key -> key.startsWith(APP_ARMOR), ProfileChecks::appArmorAllowed);
        if (!whole && bad.isEmpty() && annotations.isEmpty()) {
            return null;
        }
        List<String> setters = new ArrayList<>();
        if (whole || !bad.isEmpty()) {
            setters.add(BaselineChecks.setters(whole, bad));
        }
        List<String> all = new ArrayList<>(values);
        if (!annotations.isEmpty()) {
            setters.add(plural("annotation", annotations));
            all.addAll(annotations);
        }
        return new Violation(
                plural("forbidden AppArmor profile", all),
                String.join(" and ", setters)
                        + " must not set AppArmor profile type to "
                        + quoted(all));
    }

    private static boolean appArmorAllowed(String value) {
        return value.isEmpty() || value.equals("runtime/default") || value.startsWith("localhost/");
    }

    /** {@code key="value"} of the annotations whose value isn't allowed. */
    private static List<String> annotations(
            PodView pod, Predicate<String> keys, Predicate<String> allowed) {
        Set<String> found = new TreeSet<>();
        Trees.map(pod.metadata(), "annotations")
                .forEach((key, value) -> {
                    if (keys.test(key) && !allowed.test(value)) {
                        found.add(key + "=" + GoQuote.of(value));
                    }
                });
        return List.copyOf(found);
    }

    /** Notes the type in {@code values} if it is there and isn't allowed. */
    private static boolean forbidden(JsonNode security, String field, Set<String> values) {
        JsonNode profile = security.path(field);
        if (!profile.isObject() || ALLOWED.contains(text(profile, "type"))) {
            return false;
        }
        values.add(text(profile, "type"));
        return true;
    }

    /** The baseline until 1.18, when profiles were set by annotations. */
    static @Nullable Violation seccompAnnotations(PodView pod) {
        Set<String> keys = new TreeSet<>();
        keys.add(SECCOMP_POD);
        pod.containers().forEach(each -> keys.add(SECCOMP_CONTAINER + text(each, "name")));
        List<String> bad =
                annotations(
                        pod,
                        keys::contains,
                        value ->
                                value.equals("runtime/default")
                                        || value.equals("docker/default")
                                        || value.startsWith("localhost/"));
        return bad.isEmpty()
                ? null
                : new Violation(
                        "seccompProfile",
                        "forbidden " + plural("annotation", bad) + " " + String.join(", ", bad));
    }

    static @Nullable Violation seccomp(PodView pod) {
        Set<String> values = new TreeSet<>();
        boolean whole = forbidden(pod.security(), "seccompProfile", values);
        List<String> bad =
                pod.containers(each -> forbidden(security(each), "seccompProfile", values));
        return !whole && bad.isEmpty()
                ? null
                : new Violation(
                        "seccompProfile",
                        BaselineChecks.setters(whole, bad)
                                + " must not set securityContext.seccompProfile.type to "
                                + quoted(values));
    }

    /** The restricted standard requires a profile, either for the pod or for each container. */
    static @Nullable Violation seccompRequired(PodView pod) {
        Violation forbidden = seccomp(pod);
        if (forbidden != null || pod.security().path("seccompProfile").isObject()) {
            return forbidden;
        }
        List<String> without =
                pod.containers(each -> !security(each).path("seccompProfile").isObject());
        return without.isEmpty()
                ? null
                : new Violation(
                        "seccompProfile",
                        "pod or "
                                + named("container", without)
                                + " must set securityContext.seccompProfile.type to"
                                + " \"RuntimeDefault\" or \"Localhost\"");
    }
}
