package io.jarnetes.etcd.server.program;

import io.jarnetes.base.log.RotatedFile;
import io.jarnetes.etcd.server.config.BootException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * {@code --log-rotation-config-json}.
 *
 * @param maxMegabytes the size at which a file is rotated
 * @param maxDays older files are removed; 0 for never
 * @param maxBackups how many rotated files are kept; 0 for all
 * @param localTime whether the names of rotated files have local time instead of UTC
 * @param compress whether rotated files are compressed
 */
record LogRotation(
        int maxMegabytes, int maxDays, int maxBackups, boolean localTime, boolean compress) {
    static final String DEFAULT =
            "{\"maxsize\": 100, \"maxage\": 0, \"maxbackups\": 0, \"localtime\": false,"
                    + " \"compress\": false}";

    private static final int DEFAULT_MEGABYTES = 100;
    private static final long MEGABYTE = 1024 * 1024;

    /**
     * @throws BootException if the text isn't a JSON object or a value has the wrong type
     */
    static LogRotation parse(String json) {
        JsonNode tree;
        try {
            tree = JsonMapper.shared().readTree(json);
        } catch (JacksonException e) {
            throw new BootException(
                    "improperly formatted log rotation config: " + e.getOriginalMessage(), e);
        }
        if (!tree.isObject()) {
            throw new BootException("invalid log rotation config: not an object: " + json);
        }
        int size = number(tree, "maxsize");
        return new LogRotation(
                size == 0 ? DEFAULT_MEGABYTES : size,
                number(tree, "maxage"),
                number(tree, "maxbackups"),
                isTrue(tree, "localtime"),
                isTrue(tree, "compress"));
    }

    RotatedFile open(Path file) throws IOException {
        return new RotatedFile(
                file,
                new RotatedFile.Limits(
                        maxMegabytes * MEGABYTE,
                        maxBackups,
                        Duration.ofDays(Math.max(maxDays, 0)),
                        compress),
                Clock.system(localTime ? ZoneId.systemDefault() : ZoneOffset.UTC));
    }

    private static int number(JsonNode tree, String name) {
        JsonNode value = member(tree, name);
        if (!value.isMissingNode() && !value.isNull() && !value.canConvertToExactIntegral()) {
            throw new BootException("invalid log rotation config: " + name + " is not a number");
        }
        return value.asInt(0);
    }

    private static boolean isTrue(JsonNode tree, String name) {
        JsonNode value = member(tree, name);
        if (!value.isMissingNode() && !value.isNull() && !value.isBoolean()) {
            throw new BootException("invalid log rotation config: " + name + " is not a boolean");
        }
        return value.asBoolean(false);
    }

    /** Finds a member by its name, ignoring upper and lower case like Go. */
    private static JsonNode member(JsonNode tree, String name) {
        for (Map.Entry<String, JsonNode> entry : tree.properties()) {
            if (entry.getKey().toLowerCase(Locale.ROOT).equals(name)) {
                return entry.getValue();
            }
        }
        return tree.path(name);
    }
}
