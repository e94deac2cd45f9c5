package io.jarnetes.apiserver.server.registry.managedfields;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The shapes of values that no schema describes. Their lists are always atomic. */
public enum Untyped implements Shape {
    ATOMIC,
    SEPARABLE;

    @Override
    public Scalar scalar() {
        return Scalar.ANY;
    }

    @Override
    public Form map() {
        return Form.of(this == ATOMIC);
    }

    @Override
    public Form list() {
        return Form.ATOMIC;
    }

    @Override
    public @Nullable Shape declared(String name) {
        return null;
    }

    @Override
    public Shape others() {
        return this;
    }

    @Override
    public Shape item() {
        return ATOMIC;
    }

    @Override
    public List<String> keys() {
        return List.of();
    }

    @Override
    public @Nullable JsonNode defaultValue() {
        return null;
    }
}
