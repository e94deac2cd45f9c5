package io.jarnetes.apiserver.server.registry.resource;

import static io.jarnetes.apiserver.server.registry.resource.DeviceParts.MAX_ITEMS;
import static io.jarnetes.apiserver.server.registry.resource.DeviceParts.list;
import static io.jarnetes.apiserver.server.registry.resource.DeviceParts.part;

import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** The attributes and capacities of a device. */
final class DeviceValues {

    private static final int MAX_VALUE_BYTES = 64;
    private static final int MAX_OPTIONS = 10;

    private static final String NUMBER = "(?:0|[1-9][0-9]*+)";

    /** A part of a pre-release; one that is a number has no leading zeros. */
    private static final String STAGE = "(?!0[0-9]++(?![a-zA-Z-]))[0-9a-zA-Z-]++";

    private static final Pattern VERSION =
            Pattern.compile(
                    "%1$s\\.%1$s\\.%1$s(?:-%2$s(?:\\.%2$s)*+)?(?:\\+%3$s(?:\\.%3$s)*+)?"
                            .formatted(NUMBER, STAGE, "[0-9a-zA-Z-]++"));

    private DeviceValues() {}

    /**
     * @param stored the devices before an update, whose unchanged capacities aren't checked again
     */
    static void validate(Field device, JsonNode stored) {
        Field attributes = device.at("attributes");
        Field capacities = device.at("capacity");
        int count = attributes.size() + capacities.size();
        if (count > MAX_ITEMS) {
            device.invalid(
                    count,
                    "the total number of attributes and capacities must not exceed " + MAX_ITEMS);
        }
        attributes
                .entries()
                .forEach((name, value) -> {
                    DeviceParts.qualifiedName(part(attributes, name));
                    attribute(value);
                });
        if (stored.valueStream()
                .anyMatch(old ->
                        Trees.text(old, "name").equals(device.at("name").text())
                                && Semantic.equalIn(
                                        "resource.v1.Device", "capacity", device.value(), old))) {
            return;
        }
        capacities
                .entries()
                .forEach((name, capacity) -> {
                    DeviceParts.qualifiedName(part(capacities, name));
                    Field policy = capacity.at("requestPolicy");
                    if (device.at("allowMultipleAllocations").flag()) {
                        policy(policy, amount(capacity.at("value")));
                    } else if (policy.set()) {
                        policy.forbidden("allowMultipleAllocations must be true");
                    }
                });
    }

    private static void attribute(Field attribute) {
        attribute.at("string").maxBytes(MAX_VALUE_BYTES);
        Field version = attribute.at("version");
        if (version.set() && !VERSION.matcher(version.text()).matches()) {
            version.invalid("must be a string compatible with semver.org spec 2.0.0");
        }
        version.maxBytes(MAX_VALUE_BYTES);
    }

    private static Quantity amount(Field field) {
        return Objects.requireNonNullElse(field.quantity(), Quantity.ZERO);
    }

    /** The amounts that one claim can take of a shared device. */
    private static void policy(Field policy, Quantity capacity) {
        Field options = policy.at("validValues");
        Field range = policy.at("validRange");
        Field usual = policy.at("default");
        if (options.empty() && !range.set()) {
            return;
        }
        if (!options.empty() && range.set()) {
            policy.forbidden(
                    "exactly one policy can be specified, cannot specify \"validValues\" and \"validRange\" at the same time");
        } else if (!usual.set()) {
            usual.required(
                    "required when "
                            + (range.set() ? "validRange" : "validValues")
                            + " is defined");
        } else if (!range.set()) {
            options(options, amount(usual), capacity);
        } else if (!range.at("min").set()) {
            range.at("min").required("required when validRange is defined");
        } else {
            range(range, amount(usual), capacity);
        }
    }

    private static void options(Field options, Quantity usual, Quantity capacity) {
        List<Field> all = options.items();
        for (int i = 1; i < all.size(); i++) {
            if (amount(all.get(i - 1)).compareTo(amount(all.get(i))) > 0) {
                all.get(i).invalid("values must be sorted in ascending order");
            }
        }
        Set<String> seen = new HashSet<>();
        list(
                options,
                MAX_OPTIONS,
                each -> {
                    atMost(each, amount(each), capacity, "option is larger than capacity value");
                    part(each, Long.toString(amount(each).longValue())).unique(seen);
                });
        if (all.stream().noneMatch(each -> amount(each).compareTo(usual) == 0)) {
            part(options, usual.toString())
                    .invalid("default value is not valid according to the requestPolicy");
        }
    }

    private static void range(Field range, Quantity usual, Quantity capacity) {
        Quantity least = amount(range.at("min"));
        atMost(range.at("min"), least, capacity, "min is larger than capacity value");
        if (usual.compareTo(least) < 0) {
            part(range.at("default"), usual.toString())
                    .invalid("default is less than min: " + least);
        }
        Field max = range.at("max");
        if (max.set()) {
            atMost(max, least, amount(max), "min is larger than max");
            atMost(max, amount(max), capacity, "max is larger than capacity value");
            atMost(range.at("default"), usual, amount(max), "default is more than max");
        }
        Field step = range.at("step");
        if (!step.set()) {
            return;
        }
        if (amount(step).compareTo(Quantity.ZERO) <= 0) {
            step.invalid("must be greater than zero");
            return;
        }
        Quantity next = least.plus(amount(step));
        if (next.compareTo(capacity) > 0) {
            step.invalid("one step " + next + " is larger than capacity value: " + capacity);
        }
        boolean countable = true;
        for (Field each :
                List.of(part(range.at("default"), usual.toString()), range.at("min"), max, step)) {
            countable &= fitsLong(each);
        }
        if (countable) {
            onStep(step, least, usual);
            max.whenSet(_ -> onStep(step, least, amount(max)));
        }
    }

    private static boolean fitsLong(Field field) {
        if (amount(field).compareTo(Quantity.ZERO) < 0) {
            field.invalid(Field.NEGATIVE);
        } else if (amount(field).compareTo(Quantity.of(Long.MAX_VALUE)) > 0) {
            field.invalid("must not be larger than " + Long.MAX_VALUE);
        } else {
            return true;
        }
        return false;
    }

    private static void onStep(Field step, Quantity least, Quantity value) {
        if ((value.longValue() - least.longValue()) % amount(step).longValue() != 0) {
            part(step, value.toString())
                    .invalid(
                            "value is not a multiple of a given step (%s) from (%s)"
                                    .formatted(amount(step), least));
        }
    }

    private static void atMost(Field at, Quantity value, Quantity most, String detail) {
        if (value.compareTo(most) > 0) {
            part(at, value.toString()).invalid(detail + ": " + most);
        }
    }
}
