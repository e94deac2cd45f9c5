package io.jarnetes.apiserver.server.options;

import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.base.flags.MissingFlags;
import io.jarnetes.text.GoQuote;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Refuses a {@code --runtime-config} that upstream refuses, or that names an API which we lack. */
final class RuntimeConfigCheck {

    private static final Set<String> LEVELS = Set.of("api/all", "api/ga", "api/beta", "api/alpha");
    private static final Set<String> CORE = Set.of("v1", "api/v1");

    /** Upstream knows these groups without serving them. */
    private static final Set<String> FORMER_GROUPS = Set.of("extensions", "imagepolicy.k8s.io");

    /** Upstream still knows the versions that it has removed, and scripts switch them off. */
    private static final String FORMER_VERSIONS = "v[12](alpha|beta)[1-3]";

    private RuntimeConfigCheck() {}

    /**
     * @throws IllegalArgumentException about the first such setting
     */
    static void check(RuntimeConfig config) {
        if (config.settings().equals(Map.of("api/all", "false"))) {
            throw new IllegalArgumentException("invalid runtime-config with only api/all=false");
        }
        Set<String> keys = new TreeSet<>(config.settings().keySet());
        // Upstream drops this key.
        keys.remove("api/legacy");
        for (String key : keys) {
            String value = config.settings().getOrDefault(key, "");
            if (LEVELS.contains(key)) {
                if (!value.equals("true") && !value.equals("false")) {
                    throw new IllegalArgumentException("invalid value " + key + "=" + value);
                }
            } else {
                checkName(CORE.contains(key) ? "/v1" : key);
                var _ = config.isOn(key);
            }
        }
        keys.removeAll(LEVELS);
        keys.forEach(key -> checkEffect(config, key));
    }

    private static void checkName(String key) {
        String[] parts = key.split("/", -1);
        if (parts.length != 2 && parts.length != 3) {
            throw new IllegalArgumentException("runtime-config invalid key " + key);
        }
        String version = parts[0] + "/" + parts[1];
        if (ResourceTable.known().group(parts[0]).isEmpty() && !FORMER_GROUPS.contains(parts[0])) {
            throw new IllegalArgumentException("unknown api groups " + version);
        }
        if (find(ResourceTable.known(), version).isEmpty() && !parts[1].matches(FORMER_VERSIONS)) {
            throw new IllegalArgumentException(
                    "group version " + version + " that has not been registered");
        }
        if (parts.length == 3 && !parts[2].equals(parts[2].toLowerCase(Locale.ROOT))) {
            throw new IllegalArgumentException(
                    "invalid key %s: group/version/resource and resource is always lowercase plural, not %s"
                            .formatted(key, GoQuote.of(parts[2])));
        }
    }

    private static void checkEffect(RuntimeConfig config, String key) {
        boolean on = config.isOn(key);
        List<ResourceDefinition> named = find(ResourceTable.known(), key);
        if (named.isEmpty()) {
            // An unknown resource of a known version is probably a typo, even if it is turned off.
            String parent = key.substring(0, key.lastIndexOf('/'));
            if (on || !find(ResourceTable.known(), parent).isEmpty()) {
                throw new IllegalArgumentException(
                        MissingFlags.refusal(
                                "runtime-config", key + "=" + on, "it has no such API"));
            }
            return;
        }
        int removed = named.stream().mapToInt(ResourceTable::removed).max().orElseThrow();
        if (on && removed <= config.version().emulated()) {
            throw new IllegalArgumentException(
                    "--runtime-config=%s: Kubernetes 1.%d has removed this API. Leave it out, or add --emulated-version=1.%d"
                            .formatted(key, removed, removed - 1));
        }
        ResourceDefinition oldest =
                Collections.min(named, Comparator.comparingInt(ResourceTable::introduced));
        if (on
                && ResourceTable.introduced(oldest) > config.version().emulated()
                && find(config.served(), key).isEmpty()) {
            throw new IllegalArgumentException(tooNew(key, oldest, config.version().text()));
        }
    }

    private static String tooNew(String key, ResourceDefinition resource, String current) {
        String cause =
                key.endsWith("/" + resource.plural())
                        ? "resource %s/%s, Resource=%s in runtime-config because it is introduced at 1.%s"
                                .formatted(
                                        resource.group(),
                                        resource.version(),
                                        resource.plural(),
                                        ResourceTable.introduced(resource))
                        : "version %s in runtime-config because all the resources have been introduced"
                                .formatted(key);
        return "cannot enable %s after the current version %s. Consider setting --runtime-config-emulation-forward-compatible=true"
                .formatted(cause, current);
    }

    private static List<ResourceDefinition> find(ResourceTable table, String key) {
        return table.all().stream().filter(each -> RuntimeConfig.keys(each).contains(key)).toList();
    }
}
