package io.jarnetes.apiserver.server.registry.core.volumes;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Quantity;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;

/** The fields that PersistentVolumes and their claims have in common. */
final class VolumeParts {

    static final String CLASS_ANNOTATION = "volume.beta.kubernetes.io/storage-class";
    static final List<String> MODES = List.of("Block", "Filesystem");

    private static final String POD_MODE = "ReadWriteOncePod";
    private static final List<String> ACCESS =
            List.of("ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", POD_MODE);

    private VolumeParts() {}

    static void accessModes(Field modes) {
        boolean once = false;
        boolean other = false;
        for (Field mode : modes.items()) {
            // Upstream's error names the list, not its item.
            mode.called(modes.path()).optionalOneOf(ACCESS);
            once |= mode.text().equals(POD_MODE);
            other |= !mode.text().equals(POD_MODE) && ACCESS.contains(mode.text());
        }
        if (once && other) {
            modes.forbidden("may not use ReadWriteOncePod with other access modes");
        }
    }

    static void basic(Field amount) {
        Quantity quantity = amount.quantity();
        if (quantity != null && quantity.compareTo(Quantity.ZERO) < 0) {
            BigDecimal whole = quantity.value().setScale(0, RoundingMode.UP);
            amount.invalid(whole.toBigInteger(), "must be a valid resource quantity");
        }
    }

    static void positive(Field amount) {
        Quantity quantity = amount.quantity();
        if (quantity != null && quantity.compareTo(Quantity.ZERO) <= 0) {
            amount.invalid(quantity.toString(), "must be greater than zero");
        }
    }

    static void warnOfClass(Field object) {
        Field annotation = object.at("metadata").at("annotations").key(CLASS_ANNOTATION);
        if (annotation.set()) {
            annotation.warn("deprecated since v1.8; use \"storageClassName\" attribute instead");
        }
    }
}
