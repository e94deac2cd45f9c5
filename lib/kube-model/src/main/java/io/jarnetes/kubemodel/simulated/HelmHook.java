package io.jarnetes.kubemodel.simulated;

import io.jarnetes.kubemodel.KubeObject;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** The occasions on which Helm creates an object, and then waits until it has ended. */
public record HelmHook(List<String> occasions) {

    /**
     * "true" or "false". The API server sets it on a Pod whose own hook annotation doesn't tell
     * whether it runs as a test.
     */
    public static final String IS_TEST = "jarnetes.io/helm-test";

    private static final Set<String> TESTS = Set.of("test", "test-success", "test-failure");

    /** Reads the annotation as Helm does, which ignores case and spaces. */
    public static HelmHook of(KubeObject object) {
        return new HelmHook(
                Stream.of(object.annotation("helm.sh/hook").split(",", -1))
                        .map(each -> each.strip().toLowerCase(Locale.ROOT))
                        .filter(each -> !each.isEmpty())
                        .toList());
    }

    public boolean hasTest() {
        return occasions.stream().anyMatch(TESTS::contains);
    }

    public boolean hasOnlyTests() {
        return hasTest() && TESTS.containsAll(occasions);
    }
}
