package io.jarnetes.kubeclient;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.fabric8.kubernetes.api.model.Binding;
import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.FieldsV1;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.authentication.TokenRequest;
import io.fabric8.kubernetes.api.model.autoscaling.v1.Scale;
import io.fabric8.kubernetes.api.model.policy.v1.Eviction;
import io.jarnetes.kubeclient.FakeApiServer.Ask;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Compares the body of a write with Fabric8's classes, because the compiler can't check the fields
 * of a tree. It walks the classes instead of decoding, which would accept "3" for 3.
 */
final class ModelCheck {
    private static final Map<String, Class<?>> RESOURCES = resources();
    private static final Map<String, Class<?>> SUBRESOURCES =
            Map.of(
                    "binding",
                    Binding.class,
                    "eviction",
                    Eviction.class,
                    "scale",
                    Scale.class,
                    "token",
                    TokenRequest.class);

    private final List<String> problems = new ArrayList<>();
    private final boolean strategic;

    private ModelCheck(boolean strategic) {
        this.strategic = strategic;
    }

    /**
     * Lists unknown fields and values of a wrong type. Of a custom resource, only the metadata is
     * checked.
     *
     * @param strategic whether the body may have the directives of a strategic merge patch
     */
    static List<String> problems(Ask ask, JsonNode body, boolean strategic) {
        String resource = ask.resource().apiVersion() + "/" + ask.resource().plural();
        Class<?> model =
                ask.method().equals("DELETE")
                        ? DeleteOptions.class
                        : SUBRESOURCES.getOrDefault(ask.subresource(), RESOURCES.get(resource));
        ModelCheck check = new ModelCheck(strategic);
        if (model != null) {
            check.value("", body, model);
        } else if (ask.resource().group().matches("[^.]*|.*\\.k8s\\.io")) {
            return List.of("unknown resource " + resource);
        } else if (body.has("metadata")) {
            check.value(".metadata", body.path("metadata"), ObjectMeta.class);
        }
        return check.problems;
    }

    private static Map<String, Class<?>> resources() {
        Map<String, Class<?>> all = new HashMap<>();
        for (var provider : ServiceLoader.load(KubernetesResource.class).stream().toList()) {
            Class<?> type = provider.type();
            if (HasMetadata.class.isAssignableFrom(type)) {
                all.put(HasMetadata.getApiVersion(type) + "/" + HasMetadata.getPlural(type), type);
            }
        }
        return Map.copyOf(all);
    }

    private void value(String path, JsonNode value, Type type) {
        Class<?> raw = (Class<?>) (type instanceof ParameterizedType p ? p.getRawType() : type);
        if (value.isNull() || raw == Object.class || raw == FieldsV1.class) {
            return;
        }
        if (!fits(value, raw)) {
            problems.add(path + ": expected " + raw.getSimpleName() + ", found " + value);
        } else if (value.isArray()) {
            for (int i = 0; i < value.size(); i++) {
                value(path + "[" + i + "]", value.path(i), element(type));
            }
        } else {
            value.forEachEntry((key, child) -> property(path + "." + key, key, child, type));
        }
    }

    private void property(String path, String key, JsonNode value, Type owner) {
        if (strategic && (key.equals("$patch") || key.equals("$retainKeys"))) {
            return;
        }
        String name =
                strategic
                        ? key.replaceFirst("^\\$(deleteFromPrimitiveList|setElementOrder)/", "")
                        : key;
        Type type = owner instanceof Class<?> model ? field(model, name) : element(owner);
        if (type == null) {
            problems.add(path + ": unknown field");
        } else {
            value(path, value, type);
        }
    }

    private static boolean fits(JsonNode value, Class<?> type) {
        return switch (type.getSimpleName()) {
            case "String", "MicroTime", "ZonedDateTime" -> value.isString();
            case "Boolean" -> value.isBoolean();
            case "Integer" -> value.isInt();
            case "Long" -> value.isInt() || value.isLong();
            case "IntOrString" -> value.isInt() || value.isString();
            case "Quantity" -> value.isNumber() || value.isString();
            case "List" -> value.isArray();
            default -> value.isObject();
        };
    }

    /** The type of a list's items or of a map's values. */
    private static Type element(Type container) {
        return List.of(((ParameterizedType) container).getActualTypeArguments()).getLast();
    }

    private static @Nullable Type field(Class<?> model, String name) {
        for (Field field : model.getDeclaredFields()) {
            JsonProperty property = field.getAnnotation(JsonProperty.class);
            if (property != null && property.value().equals(name)) {
                return field.getGenericType();
            }
        }
        return null;
    }
}
