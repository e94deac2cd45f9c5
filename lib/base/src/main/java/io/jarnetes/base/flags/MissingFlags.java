package io.jarnetes.base.flags;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Flags of upstream that ask for behaviour which Jarnetes lacks. Charts and service units often set
 * them to upstream's default, which is accepted. Any other value stops the start.
 */
public final class MissingFlags {

    private final Flags flags;
    private final Map<Flag<?>, String> reasons = new LinkedHashMap<>();

    public MissingFlags(Flags flags) {
        this.flags = flags;
    }

    /**
     * @param setting as for {@link IgnoredFlags#declare}
     * @param reason what Jarnetes does instead, or what the user can do instead
     */
    public void declare(String setting, String reason) {
        reasons.put(IgnoredFlags.declare(flags, setting, "Not supported yet."), reason);
    }

    public boolean contains(Flag<?> flag) {
        return reasons.containsKey(flag);
    }

    /** A message for each flag that asks for missing behaviour. */
    public List<String> errors() {
        List<String> errors = new ArrayList<>();
        reasons.forEach((flag, reason) -> {
            if (IgnoredFlags.differs(flag)) {
                errors.add(refusal(flag.name(), IgnoredFlags.text(flag.get()), reason));
            }
        });
        return errors;
    }

    public static String refusal(String name, String value, String reason) {
        return "--%s=%s is not supported yet by Jarnetes: %s; remove this setting"
                .formatted(name, value, reason);
    }
}
