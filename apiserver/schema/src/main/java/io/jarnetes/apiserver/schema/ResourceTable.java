package io.jarnetes.apiserver.schema;

import io.jarnetes.base.compatibility.EffectiveVersion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Resources in discovery's order: groups as {@code /apis} lists them (the core group first),
 * versions in order of preference, resources by name.
 */
public final class ResourceTable {
    private static final ResourceTableReader.Contents FILE = ResourceTableReader.builtIn();
    private static final ResourceTable KNOWN =
            new ResourceTable(FILE.groups(), FILE.definitions(), EffectiveVersion.DEFAULT);
    private static final ResourceTable SERVED = KNOWN.select(ResourceDefinition::served);

    private final List<ApiGroup> groups;
    private final List<ResourceDefinition> all;
    private final EffectiveVersion release;
    private final Map<GroupVersion, Map<String, ResourceDefinition>> byPlural = new HashMap<>();
    private final Map<GroupVersionKind, ResourceDefinition> byKind = new HashMap<>();

    private ResourceTable(
            List<ApiGroup> groups, List<ResourceDefinition> all, EffectiveVersion release) {
        this.release = release;
        this.groups = List.copyOf(groups);
        this.all = List.copyOf(all);
        for (ResourceDefinition definition : all) {
            byPlural.computeIfAbsent(definition.groupVersion(), gv -> new HashMap<>())
                    .put(definition.plural(), definition);
            byKind.putIfAbsent(definition.gvk(), definition);
        }
    }

    /** Every built-in resource, those of versions that are off by default included. */
    public static ResourceTable known() {
        return KNOWN;
    }

    /** The minor version of Kubernetes that introduced a built-in resource; 0 if 1.33 has it. */
    public static int introduced(ResourceDefinition resource) {
        return FILE.introduced().getOrDefault(resource.gvk(), 0);
    }

    /** The first minor version of Kubernetes that no longer serves a built-in resource. */
    public static int removed(ResourceDefinition resource) {
        return FILE.removed().getOrDefault(resource.gvk(), Integer.MAX_VALUE);
    }

    /** The built-in resources that are served without {@code --runtime-config}. */
    public static ResourceTable builtIn() {
        return SERVED;
    }

    /** The release of Kubernetes whose API this table describes. */
    public EffectiveVersion release() {
        return release;
    }

    public ResourceTable withRelease(EffectiveVersion emulated) {
        return new ResourceTable(groups, all, emulated);
    }

    /** This table with only the wanted resources, and their groups and versions. */
    public ResourceTable select(Predicate<ResourceDefinition> wanted) {
        ResourceTable chosen =
                new ResourceTable(groups, all.stream().filter(wanted).toList(), release);
        return chosen.only(chosen::has);
    }

    /** This table with only the wanted versions; groups that have none of them are left out. */
    public ResourceTable only(Predicate<GroupVersion> wanted) {
        List<ApiGroup> kept = new ArrayList<>();
        for (ApiGroup group : groups) {
            List<ApiGroup.ApiVersion> versions =
                    group.versions().stream()
                            .filter(v -> wanted.test(new GroupVersion(group.name(), v.version())))
                            .toList();
            if (!versions.isEmpty()) {
                kept.add(new ApiGroup(group.name(), group.priorityMinimum(), versions));
            }
        }
        return new ResourceTable(
                kept, all.stream().filter(d -> wanted.test(d.groupVersion())).toList(), release);
    }

    /**
     * This table with further resources, such as custom ones. Groups, and the versions of each, are
     * sorted by their priority and then by their name.
     *
     * @param more groups with their versions; a group may occur several times
     * @param definitions their resources, in order
     */
    public ResourceTable plus(
            Collection<ApiGroup> more, Collection<ResourceDefinition> definitions) {
        Map<String, ApiGroup> merged = new java.util.LinkedHashMap<>();
        groups.forEach(g -> merged.put(g.name(), g));
        for (ApiGroup group : more) {
            merged.put(group.name(), join(merged.getOrDefault(group.name(), group), group));
        }
        List<ResourceDefinition> joined = new ArrayList<>(all);
        joined.addAll(definitions);
        Comparator<ApiGroup> order =
                Comparator.comparing((ApiGroup group) -> group.name().isEmpty())
                        .thenComparingInt(ApiGroup::priorityMinimum)
                        .reversed()
                        .thenComparing(ApiGroup::name);
        return new ResourceTable(merged.values().stream().sorted(order).toList(), joined, release);
    }

    private static ApiGroup join(ApiGroup here, ApiGroup more) {
        List<ApiGroup.ApiVersion> versions = new ArrayList<>(here.versions());
        more.versions().stream()
                .filter(v -> versions.stream().noneMatch(w -> w.version().equals(v.version())))
                .forEach(versions::add);
        versions.sort(
                Comparator.comparingInt(ApiGroup.ApiVersion::priority)
                        .reversed()
                        .thenComparing(ApiGroup.ApiVersion::version, VersionOrder.PREFERRED_FIRST));
        return new ApiGroup(
                here.name(), Math.max(here.priorityMinimum(), more.priorityMinimum()), versions);
    }

    /** The core group first, then in the order of {@code /apis}. */
    public List<ApiGroup> groups() {
        return groups;
    }

    public Optional<ApiGroup> group(String name) {
        return groups.stream().filter(g -> g.name().equals(name)).findFirst();
    }

    public List<ResourceDefinition> all() {
        return all;
    }

    /** The resources of one version, by name; empty if the version is not here. */
    public List<ResourceDefinition> in(GroupVersion version) {
        return all.stream().filter(d -> d.groupVersion().equals(version)).toList();
    }

    public boolean has(GroupVersion version) {
        return byPlural.containsKey(version);
    }

    /** The resource at {@code /apis/G/V/plural}. */
    public Optional<ResourceDefinition> find(GroupVersion version, String plural) {
        @Nullable Map<String, ResourceDefinition> resources = byPlural.get(version);
        return resources == null ? Optional.empty() : Optional.ofNullable(resources.get(plural));
    }

    public Optional<ResourceDefinition> find(GroupVersionKind kind) {
        return Optional.ofNullable(byKind.get(kind));
    }
}
