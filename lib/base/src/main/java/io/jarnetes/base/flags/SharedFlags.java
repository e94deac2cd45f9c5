package io.jarnetes.base.flags;

import io.jarnetes.text.GoQuote;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The flags for logs, metrics and TLS curves, which all three Kubernetes programs have. */
public final class SharedFlags {

    private static final List<String> FORMATS = List.of("json", "text");

    private final Flag<String> format;
    private final Flag<List<String>> vmodule;
    private final List<String> ignored = new ArrayList<>();
    private final Map<Flag<?>, String> alpha = new LinkedHashMap<>();

    public SharedFlags(Flags flags, MissingFlags missing) {
        format = flags.string("logging-format", "text", "Sets the log format: json or text");
        vmodule = flags.stringArray("vmodule", List.of(), "");
        ignored.add(vmodule.name());
        ignored.add(IgnoredFlags.declare(flags, "log-flush-frequency=5s").name());
        for (String name : FORMATS) {
            alpha(flags.bool("log-" + name + "-split-stream", false, ""), name + ".splitStream");
            alpha(
                    flags.string("log-" + name + "-info-buffer-size", "0", ""),
                    name + ".infoBufferSize");
        }
        missing.declare("allow-metric-labels[]", "metrics always have all their labels");
        missing.declare("allow-metric-labels-manifest", "metrics always have all their labels");
        missing.declare("disabled-metrics[]", "all metrics are always served");
        missing.declare("show-hidden-metrics-for-version", "there are no hidden metrics");
        missing.declare("tls-curve-preferences[]", "the key exchanges of TLS can't be chosen");
    }

    /** Upstream allows these only with a gate that can't be turned on here. */
    private void alpha(Flag<?> flag, String field) {
        ignored.add(flag.name());
        alpha.put(flag, field);
    }

    /** The flag {@code --logging-format}, for the groups of {@code --help}. */
    public Flag<String> format() {
        return format;
    }

    public boolean jsonLogs() {
        return format.get().equals("json");
    }

    /** The names of those flags that are {@link IgnoredFlags}. */
    public List<String> ignored() {
        return List.copyOf(ignored);
    }

    /** A message for each mistake, in upstream's words. */
    public List<String> errors() {
        List<String> errors = new ArrayList<>();
        if (!FORMATS.contains(format.get())) {
            errors.add(
                    "format: Invalid value: "
                            + GoQuote.of(format.get())
                            + ": Unsupported log format");
        }
        for (String value : vmodule.get()) {
            for (String item : value.split(",", -1)) {
                if (!item.isEmpty() && !item.matches("[^=]+=[0-9]+")) {
                    errors.add(
                            "invalid argument %s for \"--vmodule\" flag: %s does not have the pattern=N format"
                                    .formatted(GoQuote.of(value), GoQuote.of(item)));
                }
            }
        }
        alpha.forEach((flag, field) -> {
            if (IgnoredFlags.differs(flag)) {
                errors.add(
                        "options."
                                + field
                                + ": Forbidden: Feature LoggingAlphaOptions is disabled");
            }
        });
        return errors;
    }
}
