package io.jarnetes.testing;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A JSON value as maps and lists. Unlike a model class it has every field, and unlike Jackson's
 * trees it is the same in all versions of Fabric8. A missing value reads as empty or zero.
 */
record Tree(@Nullable Object value) {

    static Tree of(KubernetesSerialization json, @Nullable HasMetadata item) {
        return new Tree(item == null ? null : json.convertValue(item, Map.class));
    }

    /** Gets a path of the API. The result is missing if the server answers 404. */
    static Tree get(KubernetesClient client, String path) {
        String body = client.raw(path);
        return new Tree(
                body == null
                        ? null
                        : client.getKubernetesSerialization().unmarshal(body, Map.class));
    }

    Tree at(String... path) {
        Object found = value;
        for (String key : path) {
            found = found instanceof Map<?, ?> map ? map.get(key) : null;
        }
        return new Tree(found);
    }

    boolean has(String... path) {
        return at(path).value != null;
    }

    String text(String... path) {
        Object found = at(path).value;
        return found == null ? "" : found.toString();
    }

    /** Also reads digits in a string, such as a resourceVersion. */
    long number(String... path) {
        String text = text(path);
        return text.matches("-?\\d{1,18}") ? Long.parseLong(text) : 0;
    }

    List<Tree> list(String... path) {
        return at(path).value instanceof List<?> list
                ? list.stream().map(Tree::new).toList()
                : List.of();
    }

    Map<?, ?> map(String... path) {
        return at(path).value instanceof Map<?, ?> map ? map : Map.of();
    }

    /** The objects in a list. Those of a PodList or the like get their kind from it. */
    List<Tree> items() {
        String kind = text("kind").replaceFirst("List$", "");
        List<Tree> items = new ArrayList<>();
        for (Tree item : list("items")) {
            Map<Object, Object> fields = new LinkedHashMap<>(item.map());
            if (!kind.isEmpty()) {
                fields.putIfAbsent("apiVersion", text("apiVersion"));
                fields.putIfAbsent("kind", kind);
            }
            items.add(new Tree(fields));
        }
        return items;
    }

    String group() {
        String version = text("apiVersion");
        return version.substring(0, Math.max(0, version.indexOf('/')));
    }

    /** Such as {@code Pod} or {@code apps/Deployment}: a CRD may reuse a built-in kind's name. */
    String groupKind() {
        return (group().isEmpty() ? "" : group() + "/") + text("kind");
    }

    /** Such as {@code /apis/apps/v1}. */
    String apiPath() {
        return (group().isEmpty() ? "/api/" : "/apis/") + text("apiVersion");
    }

    String namespace() {
        return text("metadata", "namespace");
    }

    long revision() {
        return number("metadata", "resourceVersion");
    }

    /** Such as {@code Pod shop/web}. */
    String title() {
        return text("kind")
                + " "
                + (namespace().isEmpty() ? "" : namespace() + "/")
                + text("metadata", "name");
    }
}
