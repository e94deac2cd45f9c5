package io.jarnetes.apiserver.schema.generator;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The descriptions of a type and its fields, from the Javadoc in the sources of Fabric8's model.
 *
 * @param source empty if the class path has none; the descriptions are empty too then
 */
record Fabric8Texts(String source) {

    static Fabric8Texts of(String definition) throws IOException {
        String path = definition.replaceFirst("io\\.k8s\\.api\\.(core\\.v1\\.)?", "");
        String file = "/io/fabric8/kubernetes/api/model/" + path.replace('.', '/') + ".java";
        try (InputStream in = Fabric8Texts.class.getResourceAsStream(file)) {
            return new Fabric8Texts(in == null ? "" : new String(in.readAllBytes(), UTF_8));
        }
    }

    String type() {
        return before("@JsonDeserialize");
    }

    String field(String name) {
        String text = before("@JsonProperty(\"" + name + "\")");
        // Fabric8 repeats the type's text for a field that refers to a struct.
        return text.equals(type()) ? "" : text;
    }

    private String before(String annotation) {
        Matcher comment =
                Pattern.compile("/\\*\\*\\s+\\* (.*)\\s+\\*/\\s+" + Pattern.quote(annotation))
                        .matcher(source);
        return comment.find()
                ? CommentReader.unescape(comment.group(1).replace("<br><p> ", "\n"))
                : "";
    }
}
