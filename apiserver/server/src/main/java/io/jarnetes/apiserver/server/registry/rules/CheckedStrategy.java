package io.jarnetes.apiserver.server.registry.rules;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.validation.Field;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A kind that needs hardly more than validation.
 *
 * @param create checks a new object
 * @param update checks a changed object; its second argument is the old state
 * @param statusUpdate the same for {@code status}
 * @param warnings returns warnings about a new or changed object
 * @param settle makes redundant fields agree
 * @param kept returns why the object with a name can't be deleted; null if it can
 */
record CheckedStrategy(
        Consumer<Field> create,
        BiConsumer<Field, JsonNode> update,
        BiConsumer<Field, JsonNode> statusUpdate,
        WarningRules warnings,
        Consumer<ObjectNode> settle,
        Function<String, @Nullable String> kept)
        implements Strategy {

    /** See {@link Strategy#warnings}. */
    @FunctionalInterface
    interface WarningRules {
        List<String> of(ObjectNode object, @Nullable ObjectNode old);
    }

    /** A strategy that applies the same rules to new and changed objects. */
    static CheckedStrategy always(Consumer<Field> rules) {
        return of(rules, (object, old) -> rules.accept(object));
    }

    static CheckedStrategy of(Consumer<Field> create, BiConsumer<Field, JsonNode> update) {
        return new CheckedStrategy(
                create,
                update,
                (object, old) -> {},
                (object, old) -> List.of(),
                object -> {},
                name -> null);
    }

    CheckedStrategy status(BiConsumer<Field, JsonNode> rules) {
        return new CheckedStrategy(create, update, rules, warnings, settle, kept);
    }

    CheckedStrategy warning(Function<JsonNode, List<String>> about) {
        return warningOfChange((object, old) -> about.apply(object));
    }

    /** For warnings that differ between new and changed objects. */
    CheckedStrategy warningOfChange(WarningRules about) {
        return new CheckedStrategy(create, update, statusUpdate, about, settle, kept);
    }

    CheckedStrategy settling(Consumer<ObjectNode> how) {
        return new CheckedStrategy(create, update, statusUpdate, warnings, how, kept);
    }

    CheckedStrategy keeping(Function<String, @Nullable String> why) {
        return new CheckedStrategy(create, update, statusUpdate, warnings, settle, why);
    }

    @Override
    public @Nullable String deleteRefusal(String name) {
        return kept.apply(name);
    }

    @Override
    public void prepareForCreate(RequestContext context, ObjectNode object) {
        settle.accept(object);
    }

    @Override
    public void prepareForUpdate(RequestContext context, ObjectNode object, ObjectNode old) {
        settle.accept(object);
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        create.accept(Field.of(object, errors));
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        update.accept(Field.of(object, errors), old);
    }

    @Override
    public void validateStatusUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        statusUpdate.accept(Field.of(object, errors), old);
    }

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        return warnings.of(object, old);
    }
}
