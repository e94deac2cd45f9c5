package io.jarnetes.apiserver.server.registry.conversion;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.schema.conversion.Conversion;
import io.jarnetes.apiserver.server.storage.codec.VersionConverter;
import jakarta.inject.Inject;
import tools.jackson.databind.node.ObjectNode;

/** Every conversion that built-in kinds need, including those of stored definitions. */
public final class BuiltInConverter implements VersionConverter {

    private final Conversion conversion;

    @Inject
    public BuiltInConverter(TreeCodec codec) {
        this.conversion = new Conversion(codec);
    }

    @Override
    public ObjectNode convert(ObjectNode object, GroupVersionKind to) {
        return conversion.convert(object, to);
    }
}
