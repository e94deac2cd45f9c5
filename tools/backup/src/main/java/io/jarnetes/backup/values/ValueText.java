package io.jarnetes.backup.values;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import java.util.Arrays;
import java.util.Objects;
import tools.jackson.databind.node.ObjectNode;

/**
 * Prints values: objects as YAML, text as it is, and other bytes with escapes.
 *
 * @param masked whether to treat the values as Secrets that weren't asked for
 * @param managedFields whether to show metadata.managedFields
 */
public record ValueText(boolean masked, boolean managedFields) {

    public String of(Value value) {
        return after(value, value);
    }

    /** The newer side of a difference, in which masks say whether their values have changed. */
    public String after(Value earlier, Value value) {
        ObjectNode object = value.object();
        byte[] plain = value.plain();
        if (object != null) {
            ObjectNode shown = managedFields ? object : ObjectChanges.withoutManagedFields(object);
            return yaml(
                    masked
                            ? Masks.masked(
                                    shown, Objects.requireNonNullElse(earlier.object(), object))
                            : shown);
        }
        if (masked && plain.length > 0) {
            return Masks.mask(earlier.plain().length > 0 && !Arrays.equals(earlier.plain(), plain));
        }
        return Value.isText(plain)
                ? new String(plain, UTF_8)
                : KeyText.of(new String(plain, ISO_8859_1));
    }

    public static String yaml(ObjectNode object) {
        return new String(
                TreeCodec.of(Schema.builtIn()).encodeCanonical(object, MediaType.YAML), UTF_8);
    }
}
