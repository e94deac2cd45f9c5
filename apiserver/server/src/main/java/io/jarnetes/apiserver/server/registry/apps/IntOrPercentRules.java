package io.jarnetes.apiserver.server.registry.apps;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.IntOrPercent;
import io.jarnetes.kubemodel.syntax.NameRules;

/** The rules for a number of Pods that may also be a percentage, such as {@code maxUnavailable}. */
public final class IntOrPercentRules {

    private static final String PERCENT = "[0-9]+%";
    private static final String NOT_PERCENT =
            NameRules.regex(
                    "a valid percent string must be a numeric string followed by an ending '%'",
                    PERCENT, "1%", "93%");

    private IntOrPercentRules() {}

    /** Requires a percentage or a number that isn't negative; a missing value is fine. */
    public static void wellFormed(Field share) {
        if (!share.value().isString()) {
            share.nonNegative();
        } else if (!share.text().matches(PERCENT)) {
            share.invalid(NOT_PERCENT);
        }
    }

    public static void atMostAll(Field share) {
        if (IntOrPercent.exceedsAll(share.text())) {
            share.invalid("must not be greater than 100%");
        }
    }

    /** Upstream reads text that isn't a percentage as 0. */
    static boolean isZero(Field share) {
        return share.value().isString()
                ? !share.text().matches("0*[1-9][0-9]*%")
                : share.number() == 0;
    }
}
