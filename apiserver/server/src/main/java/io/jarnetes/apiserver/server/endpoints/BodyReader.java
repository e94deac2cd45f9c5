package io.jarnetes.apiserver.server.endpoints;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.Decoded;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.RawTree;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import io.jarnetes.apiserver.server.registry.FieldValidation;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Decodes the object of a request; errors are upstream's. */
final class BodyReader {

    private static final List<String> ACCEPTED =
            List.of("application/json", "application/yaml", "application/vnd.kubernetes.protobuf");
    private static final int SUMMARY_BYTES = 30;
    private static final String YAML_ERROR = "error converting YAML to JSON: ";
    private static final String SCHEME = "pkg/api/legacyscheme/scheme.go:30";
    private static final String OPTIONS_SCHEME =
            "k8s.io/apimachinery/pkg/apis/meta/internalversion/scheme/register.go:27";

    private static final GroupVersionKind EVICTION =
            new GroupVersionKind("policy", "v1", "Eviction");

    /** Upstream always accepts this version, because many clients send nothing newer. */
    private static final GroupVersionKind OLD_EVICTION =
            new GroupVersionKind("policy", "v1beta1", "Eviction");

    private final TreeCodec codec;

    BodyReader(TreeCodec codec) {
        this.codec = codec;
    }

    /**
     * @param expected the kind that belongs to the path
     * @param warnings receives problems that don't refuse the request
     */
    ObjectNode read(
            ApiRequest request,
            GroupVersionKind expected,
            FieldValidation validation,
            Consumer<String> warnings) {
        MediaType type = mediaType(request.headers().first("Content-Type"));
        try {
            Decoded decoded =
                    codec.decode(
                            request.body(),
                            type,
                            expected,
                            kind -> kind.equals(OLD_EVICTION) && expected.equals(EVICTION));
            GroupVersionKind found = GroupVersionKind.of(decoded.object());
            checkKind(found, expected);
            report(decoded, found, expected, validation, warnings);
            return decoded.object();
        } catch (DecodeException e) {
            throw unreadable(request.body(), expected, e);
        }
    }

    /** Reads the options of a delete, in whatever group they come. */
    ObjectNode readOptions(ApiRequest request, GroupVersionKind expected) {
        MediaType type = mediaType(request.headers().first("Content-Type"));
        try {
            ObjectNode options =
                    codec.decode(
                                    request.body(),
                                    type,
                                    expected,
                                    kind ->
                                            kind.kind().isEmpty()
                                                    || kind.kind().equals(expected.kind()))
                            .object();
            GroupVersionKind found = GroupVersionKind.of(options);
            if (!found.kind().equals(expected.kind())) {
                throw ApiException.badRequest(
                        "no kind \""
                                + found.kind()
                                + "\" is registered for version \""
                                + found.apiVersion()
                                + "\" in scheme \""
                                + OPTIONS_SCHEME
                                + "\"");
            }
            return options;
        } catch (DecodeException e) {
            throw ApiException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    static void report(
            Decoded decoded,
            GroupVersionKind found,
            GroupVersionKind expected,
            FieldValidation validation,
            Consumer<String> warnings) {
        if (decoded.strictErrors().isEmpty()) {
            return;
        }
        switch (validation) {
            case IGNORE -> {}
            case WARN -> Warnings.strict(decoded.strictErrors(), warnings);
            case STRICT ->
                    throw ApiException.badRequest(
                            handled(found, expected) + ": " + decoded.strictMessage());
        }
    }

    private static void checkKind(GroupVersionKind found, GroupVersionKind expected) {
        if (found.equals(expected)) {
            return;
        }
        if (found.kind().equals(expected.kind())) {
            if (found.group().equals(expected.group())
                    && found.version().equals(expected.version())) {
                return;
            }
            throw ApiException.badRequest(
                    "the API version in the data ("
                            + found.apiVersion()
                            + ") does not match the expected API version ("
                            + expected.apiVersion()
                            + ")");
        }
        throw ApiException.badRequest(
                handled(found, expected) + ": " + unconvertible(found, expected));
    }

    /**
     * The message for a kind that can't be converted to the expected one, or isn't known at all.
     */
    static String unconvertible(GroupVersionKind found, GroupVersionKind expected) {
        if (found.kind().equals(expected.kind())) {
            return "no kind \""
                    + found.kind()
                    + "\" is registered for version \""
                    + found.apiVersion()
                    + "\" in scheme \""
                    + SCHEME
                    + "\"";
        }
        return "converting ("
                + goType(found)
                + ") to ("
                + internalType(expected)
                + "): unknown conversion";
    }

    private static String goType(GroupVersionKind kind) {
        return kind.version() + "." + kind.kind();
    }

    private static String internalType(GroupVersionKind kind) {
        String group = kind.group().isEmpty() ? "core" : kind.group();
        int dot = group.indexOf('.');
        return (dot < 0 ? group : group.substring(0, dot)) + "." + kind.kind();
    }

    private static String handled(GroupVersionKind found, GroupVersionKind expected) {
        return found.kind()
                + " in version \""
                + found.version()
                + "\" cannot be handled as a "
                + expected.kind();
    }

    private static ApiException unreadable(
            byte[] body, GroupVersionKind expected, DecodeException error) {
        String message = String.valueOf(error.getMessage());
        GroupVersionKind found = kindOf(body, expected);
        return switch (error.part()) {
            case YAML -> unrecognized(body, expected, message.substring(YAML_ERROR.length()));
            case KIND -> unrecognized(body, expected, message);
            case API_VERSION -> ApiException.badRequest(message);
            case BASE64, CONTENT ->
                    found == null && new String(body, StandardCharsets.UTF_8).isBlank()
                            ? unrecognized(body, expected, message)
                            : ApiException.badRequest(
                                    handled(found == null ? expected : found, expected)
                                            + ": "
                                            + message);
        };
    }

    private static ApiException unrecognized(
            byte[] body, GroupVersionKind expected, String message) {
        return ApiException.badRequest(
                "the object provided is unrecognized (must be of type "
                        + expected.kind()
                        + "): "
                        + message
                        + " ("
                        + summary(body)
                        + ")");
    }

    /** The kind that the body names; null if it can't be parsed, or names none. */
    private static @Nullable GroupVersionKind kindOf(byte[] body, GroupVersionKind expected) {
        for (MediaType type : List.of(MediaType.JSON, MediaType.YAML)) {
            try {
                JsonNode tree = RawTree.read(body, type).tree();
                String kind = tree.path("kind").asString("");
                String version = tree.path("apiVersion").asString("");
                int slash = version.indexOf('/');
                if (!kind.isEmpty()) {
                    return version.isEmpty()
                            ? new GroupVersionKind(expected.group(), expected.version(), kind)
                            : new GroupVersionKind(
                                    slash < 0 ? "" : version.substring(0, slash),
                                    version.substring(slash + 1),
                                    kind);
                }
            } catch (DecodeException e) {
                continue;
            }
        }
        return null;
    }

    /** The beginning of a body for error messages, in hexadecimal unless it looks like JSON. */
    private static String summary(byte[] body) {
        if (body.length == 0) {
            return "<empty>";
        }
        int length = Math.min(body.length, SUMMARY_BYTES);
        String text =
                body[0] == '{'
                        ? new String(body, 0, length, StandardCharsets.UTF_8)
                        : HexFormat.of().formatHex(body, 0, length);
        return length < body.length ? text + " ..." : text;
    }

    private static MediaType mediaType(@Nullable String contentType) {
        if (contentType == null || contentType.isBlank()) {
            return MediaType.JSON;
        }
        int end = contentType.indexOf(';');
        boolean wellFormed =
                end < 0
                        || Stream.of(contentType.substring(end + 1).split(";"))
                                .allMatch(each -> each.isBlank() || each.contains("="));
        return MediaType.of(wellFormed ? contentType : "")
                .orElseThrow(() -> ApiException.unsupportedMediaType(ACCEPTED));
    }
}
