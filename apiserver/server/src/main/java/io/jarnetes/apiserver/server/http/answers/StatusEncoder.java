package io.jarnetes.apiserver.server.http.answers;

import io.jarnetes.apiserver.formats.errors.ApiStatus;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Errors in the media type that the client asked for. */
public final class StatusEncoder {

    private final TreeCodec codec;

    @Inject
    public StatusEncoder(TreeCodec codec) {
        this.codec = codec;
    }

    /** An encoded body with its content type. */
    public record Encoded(String contentType, byte[] bytes) {}

    /**
     * @param accept the request's Accept headers; if none of them can be served, JSON is used
     * @param forPeople whether JSON is indented
     */
    public Encoded encode(ApiStatus status, List<String> accept, boolean forPeople) {
        MediaType type = mediaType(accept);
        ObjectNode tree = status.toTree();
        byte[] bytes =
                type == MediaType.JSON ? Answers.tree(tree, forPeople) : codec.encode(tree, type);
        return new Encoded(type.contentType(), bytes);
    }

    private static MediaType mediaType(List<String> accept) {
        for (String each : String.join(",", accept).split(",")) {
            Optional<MediaType> known = MediaType.of(each.strip());
            // A Status has no other form, such as a Table, so clauses that ask for one are skipped.
            if (known.isPresent() && !each.contains("as=")) {
                return known.get();
            }
            if (each.strip().startsWith("*/*")) {
                break;
            }
        }
        return MediaType.JSON;
    }
}
