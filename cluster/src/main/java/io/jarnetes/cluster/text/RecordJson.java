package io.jarnetes.cluster.text;

import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** The JSON form of our own records, for the data directory and the control port. */
public final class RecordJson {

    /** A missing part is damage, and mustn't become a null that fails much later. */
    public static final JsonMapper MAPPER =
            JsonMapper.builder()
                    .enable(MapperFeature.INFER_RECORD_GETTERS_FROM_COMPONENTS_ONLY)
                    .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
                    .enable(SerializationFeature.INDENT_OUTPUT)
                    .build();

    private RecordJson() {}
}
