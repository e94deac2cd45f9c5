package io.jarnetes.apiserver.server.registry.validation;

import io.jarnetes.kubemodel.Quantity;

/**
 * Warns of amounts of bytes that aren't whole. Most of them are mistakes, such as 100m for 100M.
 */
public final class FractionalBytes {

    private FractionalBytes() {}

    /** Ignores an amount that is missing or invalid. */
    public static void warn(Field amount) {
        Quantity quantity = amount.quantity();
        if (quantity != null && !quantity.isWhole()) {
            amount.warn(
                    "fractional byte value \"" + quantity + "\" is invalid, must be an integer");
        }
    }
}
