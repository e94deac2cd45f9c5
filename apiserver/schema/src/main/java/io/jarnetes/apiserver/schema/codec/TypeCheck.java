package io.jarnetes.apiserver.schema.codec;

import io.jarnetes.apiserver.schema.FieldSchema;
import io.jarnetes.apiserver.schema.FieldSchema.Shape;
import io.jarnetes.apiserver.schema.ScalarType;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.TypeSchema;
import io.jarnetes.base.yaml.Nesting;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.node.StringNode;

/** Checks JSON against a type while it is parsed; see {@link TreeCodec#isWellTyped}. */
record TypeCheck(Schema schema, JsonParser parser) {
    private static final JsonFactory FACTORY = Nesting.factory().build();

    static boolean passes(Schema schema, TypeSchema type, byte[] json) {
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), json)) {
            parser.nextToken();
            return new TypeCheck(schema, parser).struct(type)
                    && parser.currentLocation().getLineNr() == 1
                    && parser.nextToken() == null;
        } catch (JacksonException | DecodeException e) {
            return false;
        }
    }

    private boolean struct(TypeSchema type) throws DecodeException {
        boolean fits = parser.hasToken(JsonToken.START_OBJECT);
        while (fits && parser.nextToken() == JsonToken.PROPERTY_NAME) {
            FieldSchema field = type.field(parser.currentName());
            boolean isNull = parser.nextToken() == JsonToken.VALUE_NULL;
            fits = field != null && (isNull || field(type, field, field.shape()));
        }
        return fits;
    }

    private boolean field(TypeSchema in, FieldSchema field, Shape shape) throws DecodeException {
        if (shape == Shape.SINGLE) {
            return value(in, field);
        }
        boolean list = shape == Shape.LIST;
        boolean fits = parser.hasToken(list ? JsonToken.START_ARRAY : JsonToken.START_OBJECT);
        while (fits && !parser.nextValue().isStructEnd()) {
            fits = field(in, field, shape == Shape.MAP_OF_LISTS ? Shape.LIST : Shape.SINGLE);
        }
        return fits;
    }

    private boolean value(TypeSchema in, FieldSchema field) throws DecodeException {
        JsonToken token = parser.currentToken();
        return switch (field.type()) {
            case STRING -> token == JsonToken.VALUE_STRING;
            case BOOLEAN -> token.isBoolean();
            case INT32, INT64 -> isInteger(field.type());
            case INT_OR_STRING -> token == JsonToken.VALUE_STRING || isInteger(ScalarType.INT32);
            case OBJECT -> struct(schema.require(field.ref()));
            case RAW_OBJECT -> {
                parser.skipChildren();
                yield true;
            }
            case BYTES, QUANTITY, TIME, MICRO_TIME, DURATION -> {
                StringNode text = StringNode.valueOf(parser.getString());
                yield token == JsonToken.VALUE_STRING && text.equals(Scalars.text(in, field, text));
            }
            // Only CRDs have these, and they are converted anyway.
            case DOUBLE, ANY -> false;
        };
    }

    private boolean isInteger(ScalarType size) {
        return parser.hasToken(JsonToken.VALUE_NUMBER_INT)
                && switch (parser.getNumberType()) {
                    case INT -> true;
                    case LONG -> size == ScalarType.INT64;
                    default -> false;
                };
    }
}
