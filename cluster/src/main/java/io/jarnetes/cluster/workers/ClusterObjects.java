package io.jarnetes.cluster.workers;

import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.pki.JoinFiles;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.node.ObjectNode;

/**
 * Puts the objects that real workers need into the cluster, from the manifests beside this class.
 */
final class ClusterObjects {

    private ClusterObjects() {}

    /**
     * @throws ApiException to be called again
     */
    static void install(ApiClient client, JoinFiles join) throws IOException {
        Map<String, String> values =
                Map.of(
                        "SERVER", join.server(),
                        "ENDPOINT", URI.create(join.server()).getAuthority(),
                        "AUTHORITY", base64(join.authority()),
                        "TOKEN_ID", JoinFiles.TOKEN_ID,
                        "TOKEN_SECRET", join.tokenSecret(),
                        "POD_RANGE", CommandLines.POD_RANGE,
                        "SERVICE_RANGE", CommandLines.SERVICE_RANGE,
                        "DNS", CommandLines.DNS_ADDRESS,
                        "VERSION", client.get("/version").path("gitVersion").asString());
        for (KubeObject object : read("joining.yaml", values)) {
            apply(client, resource(object).path(object), object.tree());
        }
        for (KubeObject object : read("defaults.yaml", values)) {
            createIfMissing(client, object);
        }
    }

    static void apply(ApiClient client, String path, ObjectNode object) {
        client.patch(path + "?fieldManager=jarnetes&force=true", ApiClient.Patch.APPLY, object);
    }

    static void createIfMissing(ApiClient client, KubeObject object) {
        if (client.find(resource(object), object.namespace(), object.name()).isEmpty()) {
            client.create(resource(object), object.namespace(), object.copy());
        }
    }

    static List<KubeObject> read(String file, Map<String, String> values) throws IOException {
        String text = text(file);
        for (Map.Entry<String, String> value : values.entrySet()) {
            text = text.replace("${" + value.getKey() + "}", value.getValue());
        }
        List<KubeObject> objects = new ArrayList<>();
        for (String document : text.split("(?m)^---$", -1)) {
            objects.add(parse(document));
        }
        return objects;
    }

    static KubeObject parse(String yaml) throws IOException {
        return KubeObject.of((ObjectNode) Yaml.read(yaml.getBytes(StandardCharsets.UTF_8)).tree());
    }

    private static String text(String file) throws IOException {
        try (InputStream in =
                Objects.requireNonNull(ClusterObjects.class.getResourceAsStream(file), file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** All kinds in the manifests have the version v1 and a regular plural. */
    static Resource resource(KubeObject object) {
        String group = object.apiVersion().replaceFirst("/?v1$", "");
        String plural =
                object.kind().toLowerCase(Locale.ROOT) + (object.kind().endsWith("s") ? "es" : "s");
        return new Resource(group, "v1", plural, object.kind(), !object.namespace().isEmpty());
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
