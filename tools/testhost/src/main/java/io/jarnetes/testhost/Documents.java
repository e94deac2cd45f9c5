package io.jarnetes.testhost;

import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.base.yaml.YamlException;
import io.jarnetes.base.yaml.YamlValue;
import io.jarnetes.cluster.text.UserException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads a manifest as kubectl does: YAML documents, or one JSON object after another. Unlike
 * kubectl, it refuses a key with two different values, because one of them would be lost.
 */
final class Documents {

    /** YAML allows this marker nowhere else at the start of a line, not even in a string. */
    private static final Pattern MARKER = Pattern.compile("(?md)^(?=---(\\s|$))");

    /** Writes only ASCII, because the encoding of standard output depends on the locale. */
    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
                    .enable(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY)
                    .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .build();

    private final List<String> results = new ArrayList<>();

    /** Where the text that hasn't been read begins, counted from 1. */
    private int line = 1;

    private Documents() {}

    /**
     * Returns a JSON object with {@code line} and {@code value} for each document that isn't empty.
     *
     * @throws UserException if the text can't be read
     */
    static List<String> decode(String text) {
        Documents documents = new Documents();
        for (String part : MARKER.split(text.replaceAll("(?m)^%YAML .*", ""), -1)) {
            documents.readYaml(documents.readJson(part));
        }
        return documents.results;
    }

    /** Reads the JSON objects at the start, and returns the rest. */
    private String readJson(String text) {
        if (!text.stripLeading().startsWith("{")) {
            return text;
        }
        int first = line;
        int end = 0;
        try (JsonParser parser = JSON.createParser(text.toCharArray())) {
            while (parser.nextToken() != null) {
                int start = first + parser.currentTokenLocation().getLineNr() - 1;
                add(start, JSON.readTree(parser));
                end = (int) parser.currentLocation().getCharOffset();
                line = first + parser.currentLocation().getLineNr() - 1;
            }
        } catch (MismatchedInputException e) {
            throw new UserException(
                    "line %d: a key occurs twice"
                            .formatted(first + e.getLocation().getLineNr() - 1),
                    e);
        } catch (JacksonException e) {
            // The rest may be YAML in flow style. Otherwise YAML's parser reports the mistake, and
            // unlike this one it doesn't quote a Secret.
        }
        return text.substring(end);
    }

    private void readYaml(String text) {
        // Blank lines keep the line numbers in errors right.
        String padded = "\n".repeat(line - 1) + text;
        try {
            for (Yaml.Document document :
                    text.isBlank() ? List.<Yaml.Document>of() : Yaml.all(padded)) {
                if (document.strictError() != null) {
                    // This refuses duplicates too, but allows a key that overrides a merged one.
                    YamlValue.documents(padded);
                }
                add(line, document.tree());
            }
        } catch (YamlException e) {
            throw new UserException(
                    (e.line() > 0 ? "line " + e.line() : "the document at line " + line)
                            + ": "
                            + e.getMessage(),
                    e);
        }
        line += (int) text.chars().filter(each -> each == '\n').count();
    }

    private void add(int start, JsonNode value) {
        if (!value.isNull()) {
            results.add(
                    JSON.writeValueAsString(
                            JSON.createObjectNode().put("line", start).set("value", value)));
        }
    }
}
