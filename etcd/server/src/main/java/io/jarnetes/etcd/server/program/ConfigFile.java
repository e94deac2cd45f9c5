package io.jarnetes.etcd.server.program;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.base.yaml.YamlException;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.etcd.server.program.ConfigKeys.Key;
import io.jarnetes.text.SavedText;
import io.jarnetes.text.flags.FlagException;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * {@code --config-file}: sets flags by {@link ConfigKeys}. Values must have the type that Go reads,
 * so durations are numbers of nanoseconds; the errors are upstream's.
 */
final class ConfigFile {
    private static final String CLIENT = "client-transport-security";
    private static final String PEER = "peer-transport-security";
    private static final String SOCKETS = "socket-options";
    private static final String DISCOVERY = "discovery-config";

    private final EtcdFlags flags;
    private final List<String> ignored = new ArrayList<>();

    private ConfigFile(EtcdFlags flags) {
        this.flags = flags;
    }

    /**
     * Sets the flags that are in the file.
     *
     * @return unknown keys, which upstream also ignores
     * @throws BootException if it can't be read or a value has the wrong type
     */
    static List<String> apply(Path file, EtcdFlags flags) {
        ConfigFile config = new ConfigFile(flags);
        flags.fromFile = true;
        config.top(read(file));
        return config.ignored;
    }

    /**
     * Handles the top-level keys in the order of their names, like Go, so that the same error is
     * reported first.
     */
    private void top(Map<String, @Nullable Object> entries) {
        ConfigKeys keys = ConfigKeys.top();
        entries.forEach((name, value) -> {
            switch (name) {
                case CLIENT -> section(name, value, ConfigKeys.security(name, ""));
                case PEER -> section(name, value, ConfigKeys.security(name, "peer-"));
                case SOCKETS -> section(name, value, ConfigKeys.sockets());
                case DISCOVERY -> discovery(value);
                default -> set(name, keys.find(name), value);
            }
        });
    }

    private void section(String section, @Nullable Object value, ConfigKeys keys) {
        if (value == null) {
            return;
        }
        if (!(value instanceof Map<?, ?> map)) {
            boolean sockets = section.equals(SOCKETS);
            throw unfit(
                    value,
                    "configYAML." + (sockets ? "Config." : "configJSON.") + section,
                    sockets ? "transport.SocketOpts" : "embed.securityConfig");
        }
        entries(map)
                .forEach((name, setting) -> set(section + "." + name, keys.find(name), setting));
    }

    /** The section for discovery, which has nested sections. */
    private void discovery(@Nullable Object value) {
        DiscoveryFlags.FILE_KEYS.forEach((path, keys) -> {
            Object section = value;
            for (String name : path.isEmpty() ? new String[0] : path.split("\\.")) {
                section = section instanceof Map<?, ?> outer ? outer.get(name) : null;
            }
            if (section instanceof Map<?, ?> map) {
                keys.forEach((key, flag) -> {
                    Object word = map.get(key);
                    if (word != null) {
                        give(flag, word instanceof List<?> all ? joined(all) : word.toString());
                    }
                });
            }
        });
    }

    private void set(String name, @Nullable Key key, @Nullable Object value) {
        Flag<?> flag = key == null ? null : flags.flags.find(key.flag());
        if (key == null || (flag != null && !flags.isKnown(flag))) {
            ignored.add(name);
        } else if (value != null) {
            String word = word(key, value);
            if (key.flag().equals("cert-allowed-cn")) {
                flags.tls.clientAllowedCns = word.isEmpty() ? List.of() : List.of(word.split(","));
            } else if (flag != null) {
                give(key.flag(), word);
            }
        }
    }

    private void give(String flag, String word) {
        boolean unset = flag.endsWith("-urls") || flag.equals("initial-cluster-state");
        if ((word.isEmpty() && unset) || flag.equals("v2-deprecation")) {
            return;
        }
        try {
            flags.flags.set(flag, word);
        } catch (FlagException e) {
            String why = String.valueOf(e.getMessage());
            why = why.substring(why.indexOf(flag + ": ") + flag.length() + 2);
            if (flag.equals("initial-cluster-state")) {
                why = "unexpected clusterState \"" + word + "\"";
            } else if (flag.endsWith("-urls")) {
                why = "unexpected error setting up " + flag + ": " + why;
            }
            throw new BootException(why, e);
        }
    }

    /** The value as text for the flag. */
    private static String word(Key key, Object value) {
        return switch (key.type()) {
            case "bool" -> {
                if (value instanceof Boolean) {
                    yield value.toString();
                }
                throw unfit(value, key);
            }
            case "string", "config.V2DeprecationEnum" -> {
                if (value instanceof String text) {
                    yield text;
                }
                throw unfit(value, key);
            }
            case "[]string" -> {
                if (value instanceof List<?> list) {
                    yield joined(list);
                }
                throw unfit(value, key);
            }
            case "time.Duration" -> integer(key, value) + "ns";
            default -> integer(key, value);
        };
    }

    private static String joined(List<?> list) {
        return String.join(",", list.stream().map(String::valueOf).toList());
    }

    private static String integer(Key key, Object value) {
        if (!(value instanceof Number)) {
            throw unfit(value, key);
        }
        BigDecimal number = new BigDecimal(value.toString());
        boolean unsigned = key.type().startsWith("uint");
        int bits = key.type().equals("uint32") ? Integer.SIZE : unsigned ? 64 : 63;
        try {
            BigInteger whole = number.toBigIntegerExact();
            if ((whole.signum() >= 0 || !unsigned) && whole.bitLength() <= bits) {
                return whole.toString();
            }
        } catch (ArithmeticException e) {
            throw unfit(value, key);
        }
        throw unfit(value, key);
    }

    private static BootException unfit(Object value, Key key) {
        String kind = key.type().matches("string|\\[]string|bool") ? kind(value) : shown(value);
        return unfit(kind, "struct field " + key.path(), key.type());
    }

    private static BootException unfit(Object value, String path, String type) {
        return unfit(kind(value), "struct field " + path, type);
    }

    private static BootException unfit(String value, String into, String type) {
        return new BootException(
                "error unmarshaling JSON: while decoding JSON: json: cannot unmarshal %s into Go %s of type %s"
                        .formatted(value, into, type));
    }

    /**
     * A value in an error text: like Go, shows a number that doesn't fit, and only the type of any
     * other value.
     */
    private static String shown(Object value) {
        return value instanceof Number ? "number " + value : kind(value);
    }

    private static String kind(Object value) {
        return switch (value) {
            case Boolean b -> "bool";
            case Number n -> "number";
            case List<?> l -> "array";
            case Map<?, ?> m -> "object";
            default -> "string";
        };
    }

    private static Map<String, @Nullable Object> entries(Map<?, ?> map) {
        Map<String, @Nullable Object> entries = new TreeMap<>();
        map.forEach((key, value) -> entries.put(String.valueOf(key), value));
        return entries;
    }

    private static Map<String, @Nullable Object> read(Path file) {
        try {
            Object tree = Yaml.values(SavedText.read(file));
            if (tree instanceof Map<?, ?> map) {
                return entries(map);
            }
            if (tree != null) {
                throw unfit(kind(tree), "value", "embed.configYAML");
            }
            return Map.of();
        } catch (YamlException e) {
            throw new BootException("error converting YAML to JSON: " + e.getMessage(), e);
        } catch (NoSuchFileException e) {
            throw new BootException("open " + file + ": no such file or directory", e);
        } catch (AccessDeniedException e) {
            throw new BootException("open " + file + ": permission denied", e);
        } catch (IOException e) {
            throw new BootException(String.valueOf(e.getMessage()), e);
        }
    }
}
