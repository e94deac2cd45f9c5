package io.jarnetes.apiserver.server.options;

import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.VersionOrder;
import io.jarnetes.base.compatibility.EffectiveVersion;
import io.jarnetes.text.GoStrconv;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides which built-in resources are served.
 *
 * @param settings {@code --runtime-config}, whose keys are {@code api/all}, a level such as {@code
 *     api/beta}, {@code group/version} or {@code group/version/resource}
 * @param laterVersions {@code --emulation-forward-compatible}
 * @param laterIfNamed {@code --runtime-config-emulation-forward-compatible}
 */
public record RuntimeConfig(
        Map<String, String> settings,
        EffectiveVersion version,
        boolean laterVersions,
        boolean laterIfNamed) {

    private static final String ADMISSION = "admissionregistration.k8s.io";

    public RuntimeConfig {
        settings = Map.copyOf(settings);
    }

    public ResourceTable served() {
        boolean usual = settings.isEmpty() && !version.isOlder();
        return (usual ? ResourceTable.builtIn() : ResourceTable.known().select(this::serves))
                .withRelease(version);
    }

    /**
     * The resources that need a store. The server itself reads the default ones, served or not.
     * Rules for admission are an exception: they must not apply while nobody can remove them.
     */
    public static ResourceTable stored(ResourceTable served) {
        return ResourceTable.known()
                .select(each ->
                        served.find(each.gvk()).isPresent()
                                || (each.served() && !each.group().equals(ADMISSION)));
    }

    private boolean serves(ResourceDefinition resource) {
        if (ResourceTable.removed(resource) <= version.emulated()) {
            return false;
        }
        return enabled(resource)
                || (laterVersions
                        && setting(keys(resource)).orElse(true)
                        && ResourceTable.known().all().stream()
                                .anyMatch(other -> precedes(other, resource) && enabled(other)));
    }

    private boolean enabled(ResourceDefinition resource) {
        Optional<Boolean> named = setting(keys(resource));
        if (ResourceTable.introduced(resource) > version.emulated()) {
            return laterIfNamed && named.orElse(false);
        }
        return named.or(() -> setting(List.of("api/" + level(resource), "api/all")))
                .orElse(resource.served());
    }

    /** Alpha versions promise no successor. */
    private static boolean precedes(ResourceDefinition earlier, ResourceDefinition later) {
        return earlier.group().equals(later.group())
                && earlier.plural().equals(later.plural())
                && !level(earlier).equals("alpha")
                && VersionOrder.PREFERRED_FIRST.compare(later.version(), earlier.version()) < 0;
    }

    private static String level(ResourceDefinition resource) {
        String name = resource.version();
        return name.contains("alpha") ? "alpha" : name.contains("beta") ? "beta" : "ga";
    }

    /** The keys that name a resource, in order of precedence. */
    static List<String> keys(ResourceDefinition resource) {
        String name = resource.group() + "/" + resource.version();
        String own = name + "/" + resource.plural();
        return resource.group().isEmpty() ? List.of(own, name, "v1", "api/v1") : List.of(own, name);
    }

    private Optional<Boolean> setting(List<String> keys) {
        return keys.stream().filter(settings::containsKey).findFirst().map(this::isOn);
    }

    /**
     * @throws IllegalArgumentException with upstream's text if the value isn't a boolean
     */
    boolean isOn(String key) {
        String word = settings.getOrDefault(key, "");
        try {
            return word.isEmpty() || GoStrconv.parseBool(word);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "invalid value of %s: %s, err: %s".formatted(key, word, e.getMessage()), e);
        }
    }
}
