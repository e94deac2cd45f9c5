package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Warnings about files in a volume whose paths conflict, so that one of them is hidden. */
final class PathWarnings {

    private final List<String> warnings = new ArrayList<>();

    /**
     * A file.
     *
     * @param source the source of the file, in volumes with several; otherwise empty
     */
    private record File(String path, String source) {
        File {
            path = path.endsWith("/") ? path.replaceFirst("(?<!/)/+$", "") : path;
        }

        boolean overlaps(File other) {
            return !path.isEmpty()
                    && !other.path.isEmpty()
                    && ((path + "/").startsWith(other.path + "/")
                            || (other.path + "/").startsWith(path + "/"));
        }

        @Override
        public String toString() {
            return GoQuote.of(path) + (source.isEmpty() ? "" : " (" + source + ")");
        }
    }

    private PathWarnings() {}

    static List<String> of(JsonNode volumes) {
        PathWarnings found = new PathWarnings();
        for (JsonNode volume : volumes) {
            String name = Trees.text(volume, "name");
            JsonNode config = volume.path("configMap");
            found.check(name, "ConfigMap " + quoted(config, "name"), files(config, ""));
            JsonNode secret = volume.path("secret");
            found.check(name, "Secret " + quoted(secret, "secretName"), files(secret, ""));
            found.check(name, "DownwardAPI", files(volume.path("downwardAPI"), ""));
            List<File> projected = new ArrayList<>();
            for (JsonNode source : volume.path("projected").path("sources")) {
                if (source.isEmpty()) {
                    found.warnings.add(
                            "volume " + GoQuote.of(name) + " (Projected) has no sources provided");
                }
                projected.addAll(projected(source));
            }
            found.check(name, "Projected", projected);
        }
        return found.warnings;
    }

    private static String quoted(JsonNode source, String field) {
        return GoQuote.of(Trees.text(source, field));
    }

    private static List<File> files(JsonNode source, String called) {
        List<File> files = new ArrayList<>();
        for (JsonNode item : source.path("items")) {
            files.add(new File(Trees.text(item, "path"), called));
        }
        return files;
    }

    private static List<File> projected(JsonNode source) {
        JsonNode config = source.path("configMap");
        JsonNode secret = source.path("secret");
        List<File> files = new ArrayList<>(files(config, "ConfigMap " + quoted(config, "name")));
        files.addAll(files(secret, "Secret " + quoted(secret, "name")));
        files.addAll(files(source.path("downwardAPI"), "DownwardAPI"));
        if (source.hasNonNull("serviceAccountToken")) {
            String path = Trees.text(source, "serviceAccountToken", "path");
            files.add(new File(path, "ServiceAccountToken"));
        }
        JsonNode bundle = source.path("clusterTrustBundle");
        if (bundle.isObject()) {
            String name = quoted(bundle, bundle.hasNonNull("name") ? "name" : "signerName");
            files.add(new File(Trees.text(bundle, "path"), "ClusterTrustBundle " + name));
        }
        JsonNode certificate = source.path("podCertificate");
        if (certificate.isObject()) {
            add(certificate, "certificateChainPath", "PodCertificate chain", files);
            add(certificate, "keyPath", "PodCertificate key", files);
            add(certificate, "credentialBundlePath", "PodCertificate credential bundle", files);
        }
        return files;
    }

    private static void add(JsonNode source, String field, String called, List<File> files) {
        if (!Trees.text(source, field).isEmpty()) {
            files.add(new File(Trees.text(source, field), called));
        }
    }

    private void check(String volume, String described, List<File> files) {
        for (int i = 0; i < files.size(); i++) {
            for (int j = 0; j < i && warnings.size() < PodWarnings.MAX_CONFLICTS; j++) {
                if (files.get(i).overlaps(files.get(j))) {
                    warnings.add(
                            "volume %s (%s): overlapping paths: %s with %s"
                                    .formatted(
                                            GoQuote.of(volume),
                                            described,
                                            files.get(i),
                                            files.get(j)));
                }
            }
        }
    }
}
