package io.jarnetes.backup.values;

import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Translates the names that people type into etcd's keys: {@code deploy/web} and {@code
 * deployments/default/web} stand for {@code /registry/deployments/default/web}. Types can be
 * written with all names that kubectl knows. Those of custom resources come from their definitions,
 * which are read only if a name is unknown.
 */
public final class RegistryNames {

    private static final Pattern VERSIONED =
            Pattern.compile("^([^.]+)\\.v\\d+(?:(?:alpha|beta)\\d+)?(?:\\.?|(\\..+))$");

    private final String root;
    private final List<Type> types = new ArrayList<>();
    private final Supplier<List<ObjectNode>> definitions;
    private final Supplier<List<ObjectNode>> former;
    private final Predicate<String> hasKeys;
    private boolean complete;
    private boolean withFormer;

    /**
     * A resource.
     *
     * @param name as kubectl shows it; that of a custom resource includes the group
     * @param aliases all names, in lower case
     * @param prefix the prefix of its keys, with a trailing slash
     */
    public record Type(String name, List<String> aliases, boolean namespaced, String prefix) {
        public boolean custom() {
            return name.contains(".");
        }
    }

    /**
     * Where a key belongs.
     *
     * @param type outside the API servers' prefix, the key's first folder
     * @param prefix of all keys of the type
     * @param namespace empty for none
     */
    public record Place(String type, String prefix, String namespace, String name) {}

    /**
     * @param prefix the API servers' {@code --etcd-prefix}, without a trailing slash
     * @param definitions the CustomResourceDefinitions in etcd
     */
    public RegistryNames(String prefix, Supplier<List<ObjectNode>> definitions) {
        this(prefix, definitions, List::of, _ -> false);
    }

    /**
     * @param former the definitions that are gone, which are read only if the others lack a name
     * @param hasKeys tests a prefix; a folder such as {@code minions} needs no former definitions
     */
    public RegistryNames(
            String prefix,
            Supplier<List<ObjectNode>> definitions,
            Supplier<List<ObjectNode>> former,
            Predicate<String> hasKeys) {
        this.hasKeys = hasKeys;
        this.former = former;
        root = prefix + "/";
        this.definitions = definitions;
        Map<String, Type> byPrefix = new LinkedHashMap<>();
        for (ResourceDefinition each : ResourceTable.known().all()) {
            if (each.isStored()) {
                byPrefix.putIfAbsent(
                        each.storagePrefix(),
                        new Type(
                                each.plural(),
                                aliases(each),
                                each.namespaced(),
                                root + each.storagePrefix() + "/"));
            }
        }
        types.addAll(byPrefix.values());
    }

    /** The names that kubectl takes for a built-in resource, in lower case. */
    public static List<String> aliases(ResourceDefinition type) {
        return aliases(type.plural(), type.singular(), type.group(), type.shortNames());
    }

    /** The names that kubectl takes for the resource of a CRD's {@code spec}, in lower case. */
    public static List<String> aliases(JsonNode spec) {
        JsonNode names = spec.path("names");
        String group = Trees.text(spec, "group");
        String kind = Trees.text(names, "kind").toLowerCase(Locale.ROOT);
        List<String> others = new ArrayList<>(Trees.texts(names, "shortNames"));
        others.addAll(List.of(kind, kind + "." + group));
        return aliases(
                Trees.text(names, "plural"), names.path("singular").asString(kind), group, others);
    }

    private static List<String> aliases(
            String plural, String singular, String group, List<String> shortNames) {
        List<String> names = new ArrayList<>(List.of(plural, singular));
        names.addAll(shortNames);
        if (!group.isEmpty()) {
            names.add(plural + "." + group);
            names.add(singular + "." + group);
        }
        return names;
    }

    /** The beginning of the API servers' keys, with a trailing slash. */
    public String root() {
        return root;
    }

    /** Reads no definitions, so it also places the keys of types that are gone or unknown. */
    public Place place(String key) {
        if (!key.startsWith(root)) {
            int slash = key.indexOf('/', 1);
            String folder = slash < 0 ? key : key.substring(0, slash + 1);
            return new Place(folder, folder, "", key.substring(folder.length()));
        }
        for (Type type : types) {
            if (key.startsWith(type.prefix())) {
                return place(key, type.name(), type.prefix());
            }
        }
        String[] parts = key.substring(root.length()).split("/", 3);
        return parts.length == 3 && parts[0].contains(".")
                ? place(key, parts[1] + "." + parts[0], root + parts[0] + "/" + parts[1] + "/")
                : place(key, parts[0], root + parts[0] + (parts.length > 1 ? "/" : ""));
    }

    private static Place place(String key, String type, String prefix) {
        String rest = key.substring(prefix.length());
        int slash = rest.indexOf('/');
        return new Place(
                type, prefix, rest.substring(0, Math.max(0, slash)), rest.substring(slash + 1));
    }

    /** All types, including custom resources. */
    public List<Type> types() {
        if (!complete) {
            complete = true;
            definitions.get().forEach(definition -> types.add(custom(definition.path("spec"))));
        }
        return types;
    }

    /** Adds the types whose definitions are gone, after all others. */
    public void addFormer() {
        if (!withFormer) {
            withFormer = true;
            types();
            former.get().stream()
                    .map(each -> custom(each.path("spec")))
                    .distinct()
                    .forEach(types::add);
        }
    }

    private Type custom(JsonNode spec) {
        String plural = Trees.text(spec, "names", "plural");
        String group = Trees.text(spec, "group");
        return new Type(
                plural + "." + group,
                aliases(spec),
                spec.path("scope").asString("").equals("Namespaced"),
                root + group + "/" + plural + "/");
    }

    /** Finds a type by any of its names. */
    public Optional<Type> type(String word) {
        String name = word.toLowerCase(Locale.ROOT);
        Optional<Type> known = named(name);
        if (known.isPresent() || name.isEmpty()) {
            return known;
        }
        types();
        if (!withFormer && named(name).isEmpty() && !hasKeys.test(root + word + "/")) {
            addFormer();
        }
        return named(name);
    }

    /** The types that have a name. As in kubectl, a built-in type hides custom ones. */
    public List<Type> typesNamed(String word) {
        Optional<Type> first = type(word);
        String name = word.toLowerCase(Locale.ROOT);
        return first.filter(Type::custom).isEmpty() ? first.stream().toList() : allNamed(name);
    }

    private Optional<Type> named(String name) {
        return allNamed(name).stream().findFirst();
    }

    /** kubectl also takes RESOURCE.VERSION.GROUP, but a group may begin like a version too. */
    private List<Type> allNamed(String name) {
        List<Type> found = types.stream().filter(type -> type.aliases().contains(name)).toList();
        Matcher versioned = VERSIONED.matcher(name);
        if (!found.isEmpty() || !versioned.matches()) {
            return found;
        }
        String plain = versioned.replaceFirst("$1$2");
        return types.stream().filter(type -> type.aliases().contains(plain)).toList();
    }

    /** Finds the type that a key belongs to. */
    public Optional<Type> typeOf(String key) {
        return types().stream().filter(type -> key.startsWith(type.prefix())).findFirst();
    }

    /**
     * The keys that a word may stand for, the most likely first.
     *
     * @param word {@code TYPE/NAME}, {@code TYPE/NAMESPACE/NAME}, or a key with or without {@code
     *     /registry/}
     * @param namespace for names without one
     */
    public List<String> keys(String word, String namespace) {
        if (word.startsWith("/")) {
            return List.of(word);
        }
        List<String> keys = new ArrayList<>();
        int slash = word.indexOf('/');
        String rest = word.substring(slash + 1);
        if (!rest.isEmpty()) {
            for (Type type : typesNamed(word.substring(0, Math.max(0, slash)))) {
                boolean lacksNamespace = type.namespaced() && !rest.contains("/");
                keys.add(type.prefix() + (lacksNamespace ? namespace + "/" : "") + rest);
            }
        }
        keys.add(root + word);
        return keys.stream().distinct().toList();
    }

    /**
     * The prefix of the keys that a word stands for, without a trailing slash.
     *
     * @param namespace empty for all
     */
    public String prefix(String word, String namespace) {
        String path = word.endsWith("/") ? word.substring(0, word.length() - 1) : word;
        if (word.startsWith("/")) {
            return path;
        }
        int slash = path.indexOf('/');
        String rest = slash < 0 ? namespace : path.substring(slash + 1);
        return type(slash < 0 ? path : path.substring(0, slash))
                .map(type -> type.prefix() + rest)
                .map(prefix ->
                        prefix.endsWith("/") ? prefix.substring(0, prefix.length() - 1) : prefix)
                .orElse(root + path);
    }
}
